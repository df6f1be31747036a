package io.annulus.itests.scenario.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Lease;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A lease whose holder fails, on whole nodes whose wall clocks jump by up to an hour. */
class LeaseTakeoverTest {
    private static final long FIRST = Long.getLong("annulus.seed", 1);
    private static final int SEEDS = 20;
    private static final Duration LEASE = Duration.ofSeconds(4);

    enum Failure {
        KILL,
        PAUSE,
        PARTITION
    }

    @ParameterizedTest
    @EnumSource(Failure.class)
    void anotherNodeTakesItWithinTwoDurationsAndNotBeforeTheFailure(Failure failure) {
        KeyspaceSettings settings = KeyspaceSettings.ofLinearizable(SimulatedRing.KEYSPACE, 3);
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            SimulatedRing store =
                    SimulatedRing.of(3).seed(seed).keyspaces(settings).start();
            store.seconds(3);
            Lease held = acquire(store, 1, Duration.ZERO).orElseThrow();
            held.keepAlive();
            jumpAClockSoon(store, random);
            assertEquals(Optional.empty(), acquire(store, 2, LEASE.multipliedBy(2)), "seed " + seed);
            store.world.runFor(Duration.ofMillis(random.nextLong(LEASE.toMillis())));

            switch (failure) {
                case KILL -> store.node(1).kill();
                case PAUSE -> store.node(1).pause(LEASE.multipliedBy(3));
                case PARTITION -> store.isolate(1);
            }
            long failedNanos = store.world.nanos();
            jumpAClockSoon(store, random);
            Lease taken = acquire(store, 2, LEASE.multipliedBy(3)).orElseThrow();

            assertTrue(store.world.nanos() - failedNanos < 2 * LEASE.toNanos(), "seed " + seed);
            assertTrue(taken.token() > held.token(), "seed " + seed);
        }
    }

    private static void jumpAClockSoon(SimulatedRing store, SplittableRandom random) {
        store.world.after(Duration.ofMillis(random.nextLong(LEASE.toMillis())), () -> store.node(1 + random.nextInt(3))
                .skewWall(Duration.ofSeconds(random.nextInt(-3_600, 3_600))));
    }

    private static Optional<Lease> acquire(SimulatedRing store, int node, Duration wait) {
        return store.await(store.keyspace(node).leases().acquire("job", "node" + node, LEASE, wait));
    }
}
