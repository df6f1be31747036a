package io.annulus.testkit.consensus;

import static io.annulus.testkit.consensus.Cluster.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Lease;
import io.annulus.api.LeaseHolder;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseTokensTest {
    private static final Duration LEASE = Duration.ofSeconds(10);

    @Test
    void tokensRiseAcrossRepeatedRestoresOfOneBackup() {
        Cluster cluster = new Cluster(3, 0);
        cluster.backUp();
        long last = next(cluster, 0);
        for (int i = 0; i < 4; i++) {
            cluster.restore(cluster.members, i > 0);
            last = next(cluster, last);
        }
    }

    /** An import and a region's failover bring no lease along, so the other ring begins without any. */
    @Test
    void tokensRiseInAnotherClusterWhoseRingIsYounger() {
        Cluster old = new Cluster(3, 0);
        for (int i = 0; i < 3; i++) {
            old.await(old.members.get(0).annulus().orElseThrow().truncate(Cluster.NAME));
        }
        long last = next(old, 0);

        next(new Cluster(old.world, "other", 1, 0, Seams.NONE), last);
    }

    @Test
    void tokensOfOneKeyRiseAlthoughTheClocksDiffer() {
        Cluster cluster = new Cluster(3, 0);
        cluster.members.get(0).node().skewWall(Duration.ofMillis(200));
        cluster.members.get(1).node().skewWall(Duration.ofMillis(-200));
        long last = 0;
        for (int i = 0; i < 6; i++) {
            last = next(cluster, cluster.members.get(i % 2), last);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tokensRiseAcrossTruncationsAfterAllClocksWereSetBack(boolean restarts) {
        Cluster cluster = new Cluster(3, 0);
        long last = next(cluster, 0);
        cluster.seconds(1);
        for (SimulatedNode node : Cluster.nodes(cluster.members)) {
            node.skewWall(Duration.ofHours(-1));
            if (restarts) {
                node.crash();
                node.restart();
            }
        }
        cluster.seconds(20);

        for (int i = 0; i < 3; i++) {
            cluster.await(cluster.members.get(0).annulus().orElseThrow().truncate(Cluster.NAME));
            last = next(cluster, next(cluster, last));
            cluster.seconds(2);
        }
    }

    @Test
    void belowLevelThreeATokenIsTheVersionAsOlderNodesExpect() {
        Seams older = new Seams() {
            @Override
            public int featureLevel(SimulatedNode node, int highest) {
                return FeatureLevel.SECOND;
            }
        };
        Cluster cluster = new Cluster(new SimulatedWorld(1), "n", 3, 0, older);
        SimulatedAnnulus at = cluster.members.get(0);

        Lease lease = cluster.acquire(at, "job", LEASE, Duration.ZERO).orElseThrow();

        LeaseHolder listed = cluster.await(keys(at).leases().list()).get(0);
        assertEquals(listed.version(), lease.token());
        assertEquals(listed.token(), lease.token());
    }

    private static long next(Cluster cluster, long last) {
        return next(cluster, cluster.members.get(0), last);
    }

    private static long next(Cluster cluster, SimulatedAnnulus at, long last) {
        Lease lease = cluster.acquire(at, "job", LEASE, Duration.ofMinutes(1)).orElseThrow();
        assertTrue(lease.token() > last, lease.token() + " after " + last);
        assertTrue(cluster.await(lease.release()));
        return lease.token();
    }
}
