package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.KEYSPACE;
import static io.annulus.itests.scenario.regions.Carts.assertHas;
import static io.annulus.itests.scenario.regions.Carts.carts;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Keyspace;
import io.annulus.api.bulk.Records;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink.Direction;
import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Import;
import io.annulus.api.transfer.Progress;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import io.annulus.spi.backup.ImportTarget;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A region that is restored from an exact export neither keeps nor takes deleted keys in silence. */
class RegionImportsTest {
    private static final String MISSED_PURGE = "may hold keys that region east has deleted";

    private final SimulatedRegions rings = new SimulatedRegions();
    private final SimulatedRegion east = rings.region("east", carts(1));
    private final SimulatedRegion west = rings.region("west", carts(1));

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
    @ValueSource(booleans = {false, true})
    void aNewClusterAssumesPurgesBeforeItsExport(boolean hasImported) throws Exception {
        SimulatedRegion successor = rings.region("successor", carts(1));
        if (hasImported) {
            east.put("early", "salt");
            export(east);
            merge(successor);
            Files.delete(file());
        }
        share(Direction.BOTH);
        east.detach(west);
        west.detach(east);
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
                .announceImport(west.node(1).clock().millis()));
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

    private void share(Direction direction) {
        rings.link(east, west, direction);
        east.put("gone", "tea");
        west.catchUp(east);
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
        Export.run(driven(Keyspace.class, region.keyspace(1)), file(), FileFormat.EXACT, Progress.NONE);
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
                        return CompletableFuture.completedFuture(rings.await(stage));
                    }
                    return result instanceof Records records ? driven(Records.class, records) : result;
                }));
    }
}
