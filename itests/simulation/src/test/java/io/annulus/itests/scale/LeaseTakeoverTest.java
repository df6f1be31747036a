package io.annulus.itests.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Lease;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.List;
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
        List<KeyspaceSettings> keyspaces = List.of(KeyspaceSettings.ofLinearizable(ScaleWorld.KEYSPACE, 3));
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            ScaleWorld store =
                    new ScaleWorld(seed, 3, StoreKind.MAP, node -> new SimulatedAnnulus(node, keyspaces, Seams.NONE));
            store.world.runFor(Duration.ofSeconds(3));
            Lease held = acquire(store, 0, Duration.ZERO).orElseThrow();
            held.keepAlive();
            jumpAClockSoon(store, random);
            assertEquals(Optional.empty(), acquire(store, 1, LEASE.multipliedBy(2)), "seed " + seed);
            store.world.runFor(Duration.ofMillis(random.nextLong(LEASE.toMillis())));

            switch (failure) {
                case KILL -> store.node(0).kill();
                case PAUSE -> store.node(0).pause(LEASE.multipliedBy(3));
                case PARTITION -> store.world.network().isolate(store.node(0));
            }
            long failedNanos = store.world.nanos();
            jumpAClockSoon(store, random);
            Lease taken = acquire(store, 1, LEASE.multipliedBy(3)).orElseThrow();

            assertTrue(store.world.nanos() - failedNanos < 2 * LEASE.toNanos(), "seed " + seed);
            assertTrue(taken.token() > held.token(), "seed " + seed);
        }
    }

    private static void jumpAClockSoon(ScaleWorld store, SplittableRandom random) {
        store.world.after(Duration.ofMillis(random.nextLong(LEASE.toMillis())), () -> store.node(random.nextInt(3))
                .skewWall(Duration.ofSeconds(random.nextInt(-3_600, 3_600))));
    }

    private static Optional<Lease> acquire(ScaleWorld store, int node, Duration wait) {
        return store.await(store.keyspace(node).leases().acquire("job", "node" + node, LEASE, wait));
    }
}
