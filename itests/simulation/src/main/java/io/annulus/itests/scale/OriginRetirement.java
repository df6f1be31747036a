package io.annulus.itests.scale;

import static io.annulus.rig.sim.TestData.key;

import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.WriteOptions;
import io.annulus.itests.figures.Figure;
import io.annulus.itests.figures.MeasuredRings;
import io.annulus.itests.figures.Measurement;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The size of a value and of a counter that are written after each of many restarts and ring changes, once their origins are retired.
 *
 * @param changes the number of restarts, and of ring changes
 * @param kind what the nodes store their data in
 * @param tombstones the periods of the purge
 */
public record OriginRetirement(int changes, StoreKind kind, TombstoneConfig tombstones) implements Measurement {
    public static final byte[] VALUE = key(1);
    public static final byte[] COUNTER = key(2);
    private static final int NODES = 4;
    private static final int MOST_BYTES = 256;

    /** A counter keeps the writer of each incarnation, because it could not otherwise merge exactly. */
    private static final int WRITER_BYTES = 12;

    @Override
    public String name() {
        return "origin-retirement";
    }

    @Override
    public List<Figure> measure(long seed, int runs) {
        SimulatedRing store = newWorld(seed);
        write(store, 1);
        long[] first = sizes(store);
        churn(store);
        long[] grown = sizes(store);
        store.world.runFor(timeToRetire());
        long[] last = sizes(store);
        long count = store.await(store.keyspace(1).counter(COUNTER).get());
        return List.of(new Figure(
                String.format(
                        Locale.ROOT,
                        "Simulated: the records of a value and a counter after %,d restarts and %,d ring changes, once their origins are retired",
                        changes,
                        changes),
                "within " + MOST_BYTES + " B of their first size, and " + WRITER_BYTES
                        + " B for each of the counter's writers",
                String.format(
                        Locale.ROOT,
                        "%+d B and %+d B; %+,d B and %+,d B before",
                        last[0] - first[0],
                        last[1] - first[1],
                        grown[0] - first[0],
                        grown[1] - first[1]),
                last[0] - first[0] <= MOST_BYTES
                        && last[1] - first[1] <= MOST_BYTES + (long) WRITER_BYTES * changes
                        && count == changes + 1));
    }

    public SimulatedRing newWorld(long seed) {
        return MeasuredRings.atScale(seed, NODES, KeyspaceMode.CAUSAL)
                .storage(kind::useIn)
                .tombstones(tombstones)
                .start();
    }

    /** Two cycles, because one may have begun before the last change. */
    public Duration timeToRetire() {
        return Duration.ofMillis(3 * tombstones.keepMillis() + 8 * tombstones.quietMillis());
    }

    /** In turn, each node crashes and then writes. The last node gives up its arcs and takes them back alternately. */
    public void churn(SimulatedRing store) {
        for (int i = 0; i < changes; i++) {
            store.powerCycle(1 + i % NODES);
            store.change(store.reweighing(NODES, i % 2 * 100));
            write(store, 1 + i % NODES);
        }
    }

    public static void write(SimulatedRing store, int node) {
        Keyspace keyspace = store.keyspace(node);
        Context seen = store.await(keyspace.get(VALUE)).context();
        store.await(keyspace.put(VALUE, new byte[8], WriteOptions.replacing(seen)));
        store.await(keyspace.counter(COUNTER).increment(1));
    }

    /** Of the largest stored copy, because clients do not see entries that are only marked. */
    public static long[] sizes(SimulatedRing store) {
        return Stream.of(VALUE, COUNTER)
                .mapToLong(key -> store.owners(key).stream()
                        .flatMap(node -> store.table(node).read(key).stream())
                        .mapToLong(record -> record.length)
                        .max()
                        .orElseThrow())
                .toArray();
    }
}
