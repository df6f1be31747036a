package io.annulus.itests.scenario.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.annulus.api.Keyspace;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.ring.Token;
import io.annulus.api.type.Increment;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import io.annulus.rig.sim.SimulatedRing;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** CRDTs with many past writers merge exactly with those of another ring or an old export, after any number of purge rounds. */
class CrdtMergeTest {
    private static final TombstoneConfig PERIODS = new TombstoneConfig(120_000, 12_000, 60_000);

    private static final int RESTARTS = 8;
    private static final byte[] COUNTER = {1};
    private static final byte[] MAP = {2};
    private static final byte[] SET = {3};
    private static final byte[] REGISTER = {4};
    private static final byte[] FLAG = {5};

    private final SimulatedRegions rings = new SimulatedRegions(Long.getLong("annulus.seed", 1), Duration.ofMillis(50));
    private final SimulatedRegion east = ring("east");

    @Test
    void regionsThatWereDetachedAddUp() {
        SimulatedRegion west = ring("west");
        link(west, false);
        writeInManyIncarnations();
        east.detach(west);
        west.detach(east);

        changeApartAndAge(west);
        link(west, true);

        assertState(east, 1_582);
        assertState(west, 1_582);
    }

    @Test
    void clustersThatMergeEachOthersExportsAddUp() {
        SimulatedRegion west = ring("west");
        writeInManyIncarnations();
        merge(west, export(east));

        changeApartAndAge(west);
        merge(east, export(west));
        merge(west, export(east));

        assertState(east, 1_582);
        assertState(west, 1_582);
    }

    @Test
    void anOldExportOfTheSameClusterChangesNothing() {
        writeInManyIncarnations();
        List<Map.Entry<byte[], byte[]>> old = export(east);
        replaceEverything();
        add(east.keyspace(2), 1);
        age();

        merge(east, old);

        assertState(east, 81);
    }

    @Test
    void aRepeatedIncrementCountsOnceEvenIfItsWriterLooksLikeANodes() {
        long writer = LongStream.iterate(0, id -> id + 1)
                .filter(CrdtMergeTest::looksLikeANodes)
                .findFirst()
                .orElseThrow();
        Increment once = new Increment(writer, 1, 1_000);
        rings.await(east.keyspace(1).counter(COUNTER).increment(once));
        writeInManyIncarnations();
        age();

        rings.await(east.keyspace(2).counter(COUNTER).increment(once));

        assertEquals(1_080, rings.await(east.keyspace(2).counter(COUNTER).get()));
    }

    /** The check by which feature level 2 told the writers of nodes. */
    private static boolean looksLikeANodes(long id) {
        byte[] hashed = ByteBuffer.allocate(16)
                .putLong(0)
                .putLong(Token.of(COUNTER).low())
                .array();
        return id == (Token.of(hashed).low() & 0x3fff);
    }

    private void writeInManyIncarnations() {

        for (int i = 0; i < RESTARTS; i++) {
            Keyspace keyspace = east.keyspace(1);
            add(keyspace, 10);
            rings.await(keyspace.set(SET).add(new byte[] {(byte) i}));
            rings.await(keyspace.register(REGISTER).set(new byte[] {(byte) i}));
            rings.await(keyspace.flag(FLAG).enable());
            east.stopAndStart(1);
            rings.seconds(4);
        }
        rings.seconds(5);
    }

    private void changeApartAndAge(SimulatedRegion west) {
        replaceEverything();
        add(east.keyspace(2), 1_000);
        add(west.keyspace(2), 500);
        age();
        add(east.keyspace(2), 1);
        add(west.keyspace(2), 1);
    }

    private void replaceEverything() {
        Keyspace keyspace = east.keyspace(2);
        rings.await(keyspace.set(SET).clear());
        rings.await(keyspace.register(REGISTER).set(new byte[] {-1}));
        rings.await(keyspace.flag(FLAG).disable());
    }

    private void assertState(SimulatedRegion ring, long count) {
        Keyspace keyspace = ring.keyspace(3);
        assertEquals(count, rings.await(keyspace.counter(COUNTER).get()));
        assertEquals(count, rings.await(keyspace.map(MAP).get()).get("visits").count());
        assertEquals(0, rings.await(keyspace.set(SET).get()).size());
        assertEquals(
                List.of((byte) -1),
                rings.await(keyspace.register(REGISTER).get()).stream()
                        .map(value -> value[0])
                        .toList());
        assertFalse(rings.await(keyspace.flag(FLAG).get()));
    }

    private void add(Keyspace keyspace, long delta) {
        rings.await(keyspace.counter(COUNTER).increment(delta));
        rings.await(keyspace.map(MAP).increment("visits", delta));
    }

    /** Long enough for both steps of retirement. */
    private void age() {
        rings.world.runFor(Duration.ofMillis(2 * PERIODS.keepMillis()));
    }

    private List<Map.Entry<byte[], byte[]>> export(SimulatedRegion ring) {
        List<Map.Entry<byte[], byte[]>> records = new ArrayList<>();
        Optional<Cursor> next = Optional.of(Cursor.start());
        while (next.isPresent()) {
            var chunk = rings.await(ring.keyspace(1).records().read(next.get()));
            chunk.items().forEach(item -> records.add(Map.entry(item.key(), item.record())));
            next = chunk.next();
        }
        return records;
    }

    private void merge(SimulatedRegion ring, List<Map.Entry<byte[], byte[]>> records) {
        rings.await(ring.keyspace(1).records().join(records)).forEach(result -> result.orElseThrow());
    }

    private void link(SimulatedRegion west, boolean acceptsOldData) {
        rings.await(east.service().add("east", east.linkTo(west, 3), acceptsOldData));
        rings.await(west.service().add("west", west.linkTo(east, 3), acceptsOldData));
        rings.seconds(20);
    }

    private SimulatedRegion ring(String name) {
        return rings.region(name, SimulatedRing.of(3).tombstones(PERIODS));
    }
}
