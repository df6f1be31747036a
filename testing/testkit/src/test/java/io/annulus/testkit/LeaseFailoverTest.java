package io.annulus.testkit;

import static io.annulus.api.region.RegionLink.Direction.RECEIVE;
import static io.annulus.api.region.RegionLink.Direction.SEND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Lease;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Leases when the copy of their keyspace becomes its home. */
class LeaseFailoverTest extends RegionsFixture {
    private static final Duration LEASE = Duration.ofSeconds(5);

    @Test
    void theNewHomeGrantsNoLeaseUntilTheOldOneIsStoppedAndThenAboveTokensThatItNeverReceived() {
        add("east", regions.linkTo("west", "agreed").with("agreed", SEND));
        add("west", regions.linkTo("east", "agreed").with("agreed", RECEIVE));
        join(acquire(east, Duration.ZERO).orElseThrow().release());
        regions.awaitInSync();
        regions.cut("east", "west");
        join(regions.service("west").detach("east"));
        join(regions.service("west").promote("agreed"));
        Lease unsent = acquire(east, Duration.ZERO).orElseThrow();
        unsent.keepAlive();

        assertEquals(Optional.empty(), acquire(west, Duration.ofSeconds(80)));
        assertTrue(unsent.isValid());

        for (int node = 1; node <= 3; node++) {
            east.crash(node);
        }
        west.confirmHoldersStopped();
        Lease next = acquire(west, Duration.ZERO).orElseThrow();
        assertTrue(next.token() > unsent.token());
    }

    private static Optional<Lease> acquire(TestCluster region, Duration wait) {
        return join(region.keyspace("agreed").leases().acquire("job", "test", LEASE, wait));
    }
}
