package io.annulus.itests.scenario.consensus;

import static io.annulus.itests.scenario.consensus.LinearizableRings.formed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Candidacy;
import io.annulus.api.Singleton;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A singleton that runs nowhere is a problem of the nodes that offer it. */
class SingletonProblemsTest {

    private static final Duration LEASE = Duration.ofSeconds(8);

    private final SimulatedRing cluster = formed(3);
    private final Set<Integer> broken = new TreeSet<>();

    @Test
    void aStartThatFailsEverywhereIsReportedUntilOneSucceeds() {
        broken.addAll(Set.of(1, 2));
        offer(1, LEASE);
        offer(2, LEASE);
        cluster.seconds(60);
        for (int i = 0; i < 20; i++) {
            assertTrue(problems(1).contains("no database") && problems(2).contains("no database"));
            cluster.seconds(1);
        }
        broken.remove(2);
        cluster.until(() -> problems(1).isEmpty() && problems(2).isEmpty());
        assertNoProblemFor(40, 1);
    }

    @Test
    void aLongLeaseAndATakeoverAreNoProblem() {
        offer(1, Duration.ofMinutes(2));
        Candidacy second = offer(2, LEASE);
        assertNoProblemFor(75, 2);
        cluster.node(1).stop();
        assertNoProblemFor(5, 2);
        offer(3, LEASE);
        second.withdraw();
        assertNoProblemFor(40, 3);
        assertEquals("", problems(2));
    }

    @Test
    void aLostQuorumIsReportedUntilTheCandidateWithdraws() {
        Candidacy candidacy = offer(1, LEASE);
        cluster.node(2).crash();
        cluster.node(3).crash();
        cluster.seconds(50);
        assertTrue(problems(1).contains("cannot be acquired"), problems(1));
        candidacy.withdraw();
        assertNoProblemFor(2, 1);
    }

    private void assertNoProblemFor(int seconds, int node) {
        for (int i = 0; i < seconds; i += 2) {
            cluster.seconds(2);
            assertEquals("", problems(node));
        }
    }

    private String problems(int node) {
        return String.join("", cluster.problems(node, "singleton"));
    }

    private Candidacy offer(int node, Duration lease) {
        Candidacy candidacy = cluster.keyspace(node).leases().run("report", "n" + node, lease, new Singleton() {
            @Override
            public void start(long token) {
                if (broken.contains(node)) {
                    throw new IllegalStateException("no database");
                }
            }

            @Override
            public void stop() {}
        });
        cluster.seconds(2);
        return candidacy;
    }
}
