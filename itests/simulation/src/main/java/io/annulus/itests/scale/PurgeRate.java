package io.annulus.itests.scale;

import static io.annulus.rig.sim.TestData.key;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.TombstoneStatus;
import io.annulus.api.WriteOptions;
import io.annulus.itests.figures.Figure;
import io.annulus.itests.figures.MeasuredRings;
import io.annulus.itests.figures.Measurement;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * How fast three nodes purge a backlog of tombstones and expired keys, with the quiet time of production.
 *
 * @param keys half of them are deleted, and half expire
 */
public record PurgeRate(int keys) implements Measurement {
    private static final TombstoneConfig TOMBSTONES = TombstoneConfig.ofHours(1);
    private static final int GOAL_PER_SECOND = 20_000;

    @Override
    public String name() {
        return "purge-rate";
    }

    @Override
    public List<Figure> measure(long seed, int runs) {
        SimulatedRing store = MeasuredRings.atScale(seed, 3, KeyspaceMode.LAST_WRITE_WINS)
                .tombstones(TOMBSTONES)
                .start();
        WriteOptions expiring = WriteOptions.all().withTtlMillis(1_000);
        store.each(
                keys,
                i -> i % 2 == 0
                        ? store.keyspace(1).delete(key(i), WriteOptions.all())
                        : store.keyspace(1).put(key(i), new byte[8], expiring));

        // The first node's time in which its count of agreed, and then of purged, tombstones rises.
        double agreeing = 0;
        double purging = 0;
        long start = store.world.nanos();
        while (purged(store) < keys && store.secondsSince(start) < 3 * 3_600) {
            TombstoneStatus before = store.annulus(1).tombstones();
            store.seconds(1);
            TombstoneStatus after = store.annulus(1).tombstones();
            agreeing += after.waiting() + after.forgotten() > before.waiting() + before.forgotten() ? 1 : 0;
            purging += after.forgotten() > before.forgotten() ? 1 : 0;
        }
        double perSecond = store.annulus(1).tombstones().forgotten() / Math.max(agreeing, purging);
        long left = LongStream.range(0, keys)
                .filter(i -> i % 100 < 2 && store.holds(1 + (int) (i % 3), key(i)))
                .count();
        return List.of(new Figure(
                String.format(Locale.ROOT, "Simulated: purge of %,d tombstones and expired keys on 3 nodes", keys),
                String.format(Locale.ROOT, "%,d a second a node", GOAL_PER_SECOND),
                String.format(
                        Locale.ROOT,
                        "%,.0f a second as first owner, in the slower of its two steps; %,d purged",
                        perSecond,
                        purged(store)),
                perSecond >= GOAL_PER_SECOND && purged(store) == keys && left == 0));
    }

    private static long purged(SimulatedRing store) {
        return store.stores().mapToLong(node -> node.tombstones().forgotten()).sum();
    }
}
