package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.assertHas;
import static io.annulus.itests.scenario.regions.Carts.carts;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.Keyspace;
import io.annulus.api.bulk.Records;
import io.annulus.api.region.RegionLink.Direction;
import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Import;
import io.annulus.api.transfer.Progress;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.RingSetup;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Two regions, and the file through which a test exports and merges their keyspace. */
abstract class RegionExports {
    static final Progress INTERRUPTS = (keys, share) -> {
        throw new CancellationException();
    };

    /** Frozen with format 10: an export without records, of a region that has east's deletes up to 1,000 ms. It began in the year 2100. */
    static final byte[] STORED_EXPORT = Base64.getDecoder()
            .decode(
                    "YW5udWx1cy1leHBvcnQKAQAAAA8BAAADuyzD2ABjYXVzYWyUZF2xAwAAAByFpnCwf/////////8AAAAAAAAD6NC+itvq68QRXvBHjQ==");

    private static final int LAST_FRAME_BYTES = 37;

    final SimulatedRegions rings = new SimulatedRegions();
    final SimulatedRegion east = rings.region("east", setup());
    final SimulatedRegion west = rings.region("west", setup());
    final List<String> notes = new ArrayList<>();

    @TempDir
    Path directory;

    /** An export that has waited for a cut link must still be young enough for a merge after a purge. */
    static RingSetup setup() {
        return carts(1).tombstones(new TombstoneConfig(40_000, 6_000, Integer.MAX_VALUE));
    }

    void exportWithoutADelete(Direction direction) throws IOException, InterruptedException {
        deleteBehindACut(direction);
        export(west);
        healAndPurge();
    }

    void deleteBehindACut(Direction direction) {
        share(direction);
        rings.cut(east, west);
        east.delete("gone");
        rings.seconds(60);
    }

    void healAndPurge() {
        rings.links.heal();
        east.until("the purge", () -> east.hasPurged("gone") && west.hasPurged("gone"));
    }

    void share(Direction direction) {
        rings.link(east, west, direction);
        east.put("gone", "tea");
        west.catchUp(east);
    }

    void shareAndDetach(Direction direction) {
        share(direction);
        east.detach(west);
        west.detach(east);
    }

    void export(SimulatedRegion region) throws IOException, InterruptedException {
        Export.run(driven(Keyspace.class, region.keyspace(1)), file(), FileFormat.EXACT, new Progress() {
            @Override
            public void at(long keys, double share) {}

            @Override
            public void note(String text) {
                notes.add(text);
            }
        });
    }

    /** Makes the file one that does not say which deletes it has, as those of earlier releases. */
    void forgetDeletes() throws IOException {
        byte[] export = Files.readAllBytes(file());
        try (OutputStream out = Files.newOutputStream(file())) {
            out.write(export, 0, export.length - LAST_FRAME_BYTES);
            FileFormat.EXACT.end(out);
        }
    }

    void merge(SimulatedRegion region) throws IOException, InterruptedException {
        Import.run(
                driven(Keyspace.class, region.keyspace(1)),
                file(),
                FileFormat.EXACT,
                Import.Existing.MERGE,
                Progress.NONE);
    }

    static void assertRefused(SimulatedRegion target, String reason, Executable merge) {
        assertAll(
                () -> assertHas(assertThrows(IllegalStateException.class, merge).getMessage(), reason),
                () -> assertEquals(Set.of(), target.get("gone")));
    }

    Path file() {
        return directory.resolve("export");
    }

    /** Each call runs the simulation until its result is there. */
    <T> T driven(Class<T> type, T real) {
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
