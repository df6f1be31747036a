package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.KEYSPACE;
import static io.annulus.itests.scenario.regions.Carts.assertHas;
import static io.annulus.itests.scenario.regions.Carts.carts;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.Keyspace;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.DataIdentity;
import io.annulus.api.bulk.Records;
import io.annulus.api.message.Verb;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink.Direction;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Import;
import io.annulus.api.transfer.Progress;
import io.annulus.api.transfer.SlicedExport;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.RingSetup;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import io.annulus.spi.backup.ImportTarget;
import io.annulus.spi.backup.ReceivedDeletes;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A region that is restored from an exact export neither keeps nor takes deleted keys in silence. */
class RegionImportsTest {
    private static final String MISSED_PURGE = "may hold keys that region east has deleted";
    private static final Progress INTERRUPTS = (keys, share) -> {
        throw new CancellationException();
    };

    /** Frozen with format 10: an export without records, of a region that has east's deletes up to 1,000 ms. It began in the year 2100. */
    private static final byte[] STORED_EXPORT = Base64.getDecoder()
            .decode(
                    "YW5udWx1cy1leHBvcnQKAQAAAA8BAAADuyzD2ABjYXVzYWyUZF2xAwAAAByFpnCwf/////////8AAAAAAAAD6NC+itvq68QRXvBHjQ==");

    private final SimulatedRegions rings = new SimulatedRegions();
    private final SimulatedRegion east = rings.region("east", setup());
    private final SimulatedRegion west = rings.region("west", setup());
    private final List<String> notes = new ArrayList<>();

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"SEND, false", "SEND, true", "BOTH, false", "BOTH, true"})
    void anExportFromBeforeAPurgeDoesNotCatchUp(Direction direction, boolean linksFirst) throws Exception {
        share(direction);
        export(west);
        east.purge("gone");
        restoreWest(direction, linksFirst);

        assertHas(west.failToCatchUp(east), MISSED_PURGE);
        assertEquals(Set.of(), east.get("gone"));
    }

    @ParameterizedTest
    @CsvSource({"SEND, false", "SEND, true", "BOTH, false", "BOTH, true"})
    void anExportFromAfterThePurgeCatchesUpAndPurgesAgain(Direction direction, boolean linksFirst) throws Exception {
        share(direction);
        east.put("kept", "milk");
        east.purge("gone");
        export(west);
        restoreWest(direction, linksFirst);

        west.catchUp(east);
        assertEquals(Set.of("milk"), west.get("kept"));
        east.purge("kept");
    }

    @ParameterizedTest
    @CsvSource({"BOTH, false", "SEND, false", "SEND, true"})
    void aNewClusterAssumesPurgesBeforeItsExport(Direction direction, boolean hasImported) throws Exception {
        SimulatedRegion successor = rings.region("successor", setup());
        if (hasImported) {
            east.put("early", "salt");
            export(east);
            merge(successor);
            Files.delete(file());
        }
        shareAndDetach(direction);
        east.put("kept", "milk");
        east.purge("gone");
        export(east);

        merge(successor);
        rings.link(successor, west);
        rings.seconds(30);

        assertEquals(List.of(Set.of(), Set.of("milk")), List.of(successor.get("gone"), successor.get("kept")));
        assertEquals(LinkStatus.State.REFUSED, west.status(successor).state());
    }

    @Test
    void aMergeThatIsYoungerThanThePurgesNeedsNoVote() throws Exception {
        share(Direction.SEND);
        east.put("kept", "milk");
        east.purge("gone");
        export(west);
        long epoch = west.ring(1).epoch();

        merge(west);

        assertEquals(epoch, west.ring(1).epoch());
    }

    @Test
    void oldValuesThatArriveBeforeTheirImportAreHeldOnlyUntilThen() throws Exception {
        east.put("kept", "milk");
        east.put("gone", "tea");
        east.purge("gone");
        export(east);
        west.await(((ImportTarget) west.keyspace(1).records())
                .announceImport(west.node(1).clock().millis(), Optional.of(ReceivedDeletes.ALL)));
        rings.link(east, west, Direction.SEND);
        rings.seconds(10);
        assertEquals(Set.of(), west.get("kept"));

        merge(west);
        rings.seconds(30);

        west.catchUp(east);
        assertEquals(LinkStatus.State.UP, east.status(west).state());
    }

    @Test
    void aMergeHoldsBackNoValueOfALinkThatLags() throws Exception {
        share(Direction.BOTH);
        rings.cut(east, west);
        east.put("late", "rice");
        rings.seconds(60);
        export(west);
        merge(west);
        rings.links.heal();
        rings.seconds(15);

        assertEquals(Set.of("rice"), west.get("late"));
    }

    @ParameterizedTest
    @CsvSource({"SEND, false", "SEND, true", "BOTH, false", "BOTH, true"})
    void anExportFromBehindACutDoesNotCatchUp(Direction direction, boolean linksFirst) throws Exception {
        exportWithoutADelete(direction);

        restoreWest(direction, linksFirst);

        assertHas(west.failToCatchUp(east), MISSED_PURGE);
    }

    @ParameterizedTest
    @CsvSource({"SEND, false", "SEND, true", "BOTH, false", "BOTH, true"})
    void aMergeIsRefusedAfterThePurgeOfADeleteThatItsExportLacks(Direction direction, boolean intoEast)
            throws Exception {
        exportWithoutADelete(direction);
        SimulatedRegion target = intoEast ? east : west;
        target.put("kept", "milk");

        assertRefused(target, () -> merge(target));
    }

    /** Backups and earlier releases write such files too. */
    @ParameterizedTest
    @CsvSource({"SEND", "BOTH"})
    void aFileThatDoesNotSayWhichDeletesItHasIsChecked(Direction direction) throws Exception {
        deleteBehindACut(direction);
        SlicedExport.begin(driven(Keyspace.class, west.keyspace(1)), Progress.NONE)
                .write(
                        Cursor.start(),
                        file(),
                        FileFormat.EXACT,
                        west.node(1).clock().millis(),
                        Progress.NONE);
        healAndPurge();

        merge(west);

        assertHas(west.failToCatchUp(east), MISSED_PURGE);
    }

    @Test
    void anExportOfADetachedRegionDoesNotCatchUp() throws Exception {
        share(Direction.SEND);
        east.detach(west);
        west.detach(east);
        east.purge("gone");
        export(west);
        rings.link(east, west, Direction.SEND);

        restoreWest(Direction.SEND, true);

        assertHas(west.failToCatchUp(east), MISSED_PURGE);
    }

    @Test
    void aDetachedRegionMergesItsOwnExportAfterItsOwnPurge() throws Exception {
        share(Direction.BOTH);
        west.detach(east);
        west.put("kept", "milk");
        west.purge("gone");
        export(west);

        merge(west);

        assertEquals(Set.of("milk"), west.get("kept"));
        assertHas(notes.toString(), "a merge into another cluster or keyspace may be refused");
    }

    @Test
    void theExportOfADetachedRegionIsNotMergedIntoItsFormerSender() throws Exception {
        shareAndDetach(Direction.BOTH);
        east.put("kept", "milk");
        east.purge("gone");
        export(west);

        assertRefused(east, () -> merge(east));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMergeIsRefusedByAClusterThatWasFilledAfterThePurge(boolean isDetached) throws Exception {
        SimulatedRegion successor = rings.region("successor", setup());
        east.put("kept", "milk");
        if (isDetached) {
            shareAndDetach(Direction.SEND);
            east.purge("gone");
            export(west);
        } else {
            exportWithoutADelete(Direction.BOTH);
        }
        Path lagging = Files.move(file(), directory.resolve("lagging"));
        export(east);
        merge(successor);
        Files.move(lagging, file(), StandardCopyOption.REPLACE_EXISTING);

        assertRefused(successor, () -> merge(successor));
    }

    @Test
    void aMergeIsNotStoppedByThePurgesThatItAssumesItself() throws Exception {
        SimulatedRegion successor = rings.region("successor", setup());
        successor.put("own", "salt");
        west.put("kept", "milk");
        deleteBehindACut(Direction.BOTH);
        export(west);

        merge(successor);

        assertEquals(Set.of("milk"), successor.get("kept"));
    }

    @Test
    void aMergeIsRefusedOnANodeThatHasMissedTheEndOfADetachment() throws Exception {
        west.addSpares(1);
        shareAndDetach(Direction.BOTH);
        east.delete("gone");
        rings.seconds(25);
        export(west);
        Keyspace keyspace = interruptedMerge(2);
        Cancellable isolation = west.isolate(2);
        rings.link(east, west);
        healAndPurge();
        rings.drop(Verb.RING_REPLY);
        isolation.cancel();
        rings.seconds(2);
        Progress fetchesRing = pausing(() -> {
            rings.deliverAll();
            rings.seconds(1);
        });

        assertRefused(west, () -> Import.resume(keyspace, file(), FileFormat.EXACT, fetchesRing));
    }

    @Test
    void aMergeIsAllowedUntilThePurgeAndCannotBeResumedAfterIt() throws Exception {
        deleteBehindACut(Direction.BOTH);
        west.put("kept", "milk");
        export(west);
        assertHas(notes.toString(), "a later merge may be refused");
        Keyspace keyspace = interruptedMerge(1);
        healAndPurge();

        assertRefused(west, () -> Import.resume(keyspace, file(), FileFormat.EXACT, Progress.NONE));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMergeOnANodeThatIsCutOffDuringThePurgeIsRefused(boolean resumesBeforePurge) throws Exception {
        west.addSpares(1);
        deleteBehindACut(Direction.BOTH);
        export(west);
        Keyspace keyspace = interruptedMerge(2);
        Cancellable isolation = west.isolate(2);
        if (!resumesBeforePurge) {
            healAndPurge();
        }
        Progress reconnects = pausing(() -> {
            healAndPurge();
            isolation.cancel();
            rings.seconds(1);
        });

        assertRefused(west, () -> Import.resume(keyspace, file(), FileFormat.EXACT, reconnects));
    }

    @Test
    void aMergeIsAlsoRefusedWhereAnotherSenderWasDetached() throws Exception {
        SimulatedRegion north = rings.region("north", setup());
        rings.link(east, north);
        east.detach(north);
        exportWithoutADelete(Direction.SEND);
        east.put("kept", "milk");

        assertRefused(east, () -> merge(east));
    }

    @Test
    void aDetachedRegionRecognizesItsStoredExport() throws Exception {
        Files.write(file(), STORED_EXPORT);
        shareAndDetach(Direction.BOTH);
        west.put("kept", "milk");
        west.purge("gone");
        east.put("kept", "milk");
        east.purge("gone");

        merge(west);

        assertRefused(east, () -> merge(east));
    }

    @Test
    void theTimeInAStoredExportIsRead() throws Exception {
        Files.write(file(), STORED_EXPORT);
        share(Direction.BOTH);
        east.put("kept", "milk");
        east.purge("gone");

        assertRefused(west, () -> merge(west));
    }

    /** Frozen with format 10, apart from the identity of the cluster: the checkpoint of that export before its first page. */
    @Test
    void theTimeInAStoredCheckpointIsRead() throws Exception {
        DataIdentity cluster = west.await(west.keyspace(1).records().identity());
        String values = String.join(
                "\n",
                cluster.generation() + " " + cluster.members().get(0),
                "39\n-2052689744\n4102444800000\n0\nAQAAAAAAAAAAAAAAAAAAAAAA__________85d6TU\n\n9223372036854775807\n1000\n-3405131591101725679");
        Files.write(directory.resolve("export.partial"), Arrays.copyOf(STORED_EXPORT, 39));
        Files.write(
                directory.resolve("export.progress"),
                List.of(
                        "export of carts causal as io.annulus.api.transfer.ExactFormat",
                        values,
                        Integer.toHexString(values.hashCode())));

        Export.resume(driven(Keyspace.class, west.keyspace(1)), file(), FileFormat.EXACT, Progress.NONE);

        assertArrayEquals(STORED_EXPORT, Files.readAllBytes(file()));
    }

    @Test
    void aResumedExportKeepsWhatItsFirstAttemptLacked() throws Exception {
        IntStream.range(0, 1_500).forEach(i -> west.put("k" + i, "milk"));
        deleteBehindACut(Direction.BOTH);
        Keyspace keyspace = driven(Keyspace.class, west.keyspace(1));
        assertThrows(CancellationException.class, () -> Export.run(keyspace, file(), FileFormat.EXACT, INTERRUPTS));
        healAndPurge();

        Export.resume(keyspace, file(), FileFormat.EXACT, Progress.NONE);

        assertRefused(west, () -> merge(west));
    }

    /** An export that has waited for a cut link must still be young enough for a merge after a purge. */
    private static RingSetup setup() {
        return carts(1).tombstones(new TombstoneConfig(40_000, 6_000, Integer.MAX_VALUE));
    }

    private void exportWithoutADelete(Direction direction) throws IOException, InterruptedException {
        deleteBehindACut(direction);
        export(west);
        healAndPurge();
    }

    private void deleteBehindACut(Direction direction) {
        share(direction);
        rings.cut(east, west);
        east.delete("gone");
        rings.seconds(60);
    }

    private void healAndPurge() {
        rings.links.heal();
        east.until("the purge", () -> east.hasPurged("gone") && west.hasPurged("gone"));
    }

    private void share(Direction direction) {
        rings.link(east, west, direction);
        east.put("gone", "tea");
        west.catchUp(east);
    }

    private void shareAndDetach(Direction direction) {
        share(direction);
        east.detach(west);
        west.detach(east);
    }

    private Keyspace interruptedMerge(int nodeOfWest) {
        Keyspace keyspace = driven(Keyspace.class, west.keyspace(nodeOfWest));
        assertThrows(
                CancellationException.class,
                () -> Import.run(keyspace, file(), FileFormat.EXACT, Import.Existing.MERGE, INTERRUPTS));
        return keyspace;
    }

    private static Progress pausing(Runnable pause) {
        return new Progress() {
            @Override
            public void at(long keys, double share) {}

            @Override
            public void pause(Duration time) {
                pause.run();
            }
        };
    }

    private static void assertRefused(SimulatedRegion target, Executable merge) {
        assertAll(
                () -> assertHas(assertThrows(IllegalStateException.class, merge).getMessage(), "had not caught up"),
                () -> assertEquals(Set.of(), target.get("gone")));
    }

    private void restoreWest(Direction direction, boolean linksFirst) throws IOException, InterruptedException {
        west.detach(east);
        west.await(west.annulus(1).truncate(KEYSPACE));
        rings.seconds(1);
        if (linksFirst) {
            west.add(west.linkTo(east).with(direction.opposite()));
            rings.seconds(10);
            west.catchUp(east);
            merge(west);
        } else {
            merge(west);
            west.add(west.linkTo(east).with(direction.opposite()));
        }
        rings.seconds(30);
    }

    private void export(SimulatedRegion region) throws IOException, InterruptedException {
        Export.run(driven(Keyspace.class, region.keyspace(1)), file(), FileFormat.EXACT, new Progress() {
            @Override
            public void at(long keys, double share) {}

            @Override
            public void note(String text) {
                notes.add(text);
            }
        });
    }

    private void merge(SimulatedRegion region) throws IOException, InterruptedException {
        Import.run(
                driven(Keyspace.class, region.keyspace(1)),
                file(),
                FileFormat.EXACT,
                Import.Existing.MERGE,
                Progress.NONE);
    }

    private Path file() {
        return directory.resolve("export");
    }

    /** Each call runs the simulation until its result is there. */
    private <T> T driven(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), real.getClass().getInterfaces(), (self, method, arguments) -> {
                    Object result = method.invoke(real, arguments);
                    if (result instanceof CompletionStage<?> stage) {
                        CompletableFuture<?> future = stage.toCompletableFuture();
                        rings.await(future.exceptionally(failure -> null));
                        return future;
                    }
                    return result instanceof Records records ? driven(Records.class, records) : result;
                }));
    }
}
