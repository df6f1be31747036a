package io.annulus.itests.scale;

import static io.annulus.rig.sim.TestData.key;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.itests.figures.Figure;
import io.annulus.itests.figures.MeasuredRings;
import io.annulus.itests.figures.Measurement;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.rig.sim.TestData;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Keys are overwritten while one of eight members is dead, so that the others hold hints for it, and are then deleted. */
public record PurgeBesideDeadMember(int keys) implements Measurement {
    private static final int NODES = 8;
    private static final int DEAD = NODES;

    @Override
    public String name() {
        return "purge-dead-member";
    }

    @Override
    public List<Figure> measure(long seed, int runs) {
        SimulatedRing store = MeasuredRings.atScale(seed, NODES, KeyspaceMode.LAST_WRITE_WINS)
                .tombstones(new TombstoneConfig(120_000, 30_000, 60_000))
                .start();
        store.node(DEAD).crash();
        store.awaitAllUp();
        store.each(keys, i -> store.keyspace(1).put(key(i), new byte[8]));
        store.each(keys, i -> store.keyspace(2).delete(key(i), WriteOptions.quorum()));
        store.world.runFor(Duration.ofMinutes(6));

        Map<Boolean, List<byte[]>> byOwner = LongStream.range(0, keys)
                .mapToObj(TestData::key)
                .collect(Collectors.partitioningBy(key -> store.owners(key).contains(DEAD)));
        long purgedOfOthers = purged(store, byOwner.get(false));
        long purgedOfDead = purged(store, byOwner.get(true));

        store.node(DEAD).restart();
        store.awaitAllUp();
        store.world.runFor(Duration.ofMinutes(2));
        long resurrected = LongStream.range(0, keys)
                .filter(i -> store.await(store.keyspace(DEAD).get(key(i), ReadOptions.all()))
                        .value()
                        .isPresent())
                .count();
        return List.of(new Figure(
                "Simulated: purge while one of " + NODES
                        + " members is dead, with `tombstone.hours` scaled to 2 minutes",
                "it holds back only its own arcs",
                String.format(
                        Locale.ROOT,
                        "%,d of %,d tombstones of other arcs purged, and %,d of %,d of its own; %d resurrections after its return",
                        purgedOfOthers,
                        byOwner.get(false).size(),
                        purgedOfDead,
                        byOwner.get(true).size(),
                        resurrected),
                purgedOfOthers == byOwner.get(false).size() && purgedOfDead == 0 && resurrected == 0));
    }

    private static long purged(SimulatedRing store, List<byte[]> keys) {
        return keys.stream()
                .filter(key -> store.owners(key).stream().noneMatch(owner -> owner != DEAD && store.holds(owner, key)))
                .count();
    }
}
