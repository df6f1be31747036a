package io.annulus.testkit.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Candidacy;
import io.annulus.api.Singleton;
import io.annulus.api.admin.Problem;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A singleton that runs nowhere is a problem of the nodes that offer it. */
class SingletonProblemsTest {

    private static final Duration LEASE = Duration.ofSeconds(8);

    private final Cluster cluster = new Cluster(3, 0);
    private final Set<Integer> broken = new TreeSet<>();

    @Test
    void aStartThatFailsEverywhereIsReportedUntilOneSucceeds() {
        broken.addAll(Set.of(0, 1));
        offer(0, LEASE);
        offer(1, LEASE);
        cluster.seconds(60);
        for (int i = 0; i < 20; i++) {
            assertTrue(problems(0).contains("no database") && problems(1).contains("no database"));
            cluster.seconds(1);
        }
        broken.remove(1);
        cluster.until(() -> problems(0).isEmpty() && problems(1).isEmpty());
        assertNoProblemFor(40, 0);
    }

    @Test
    void aLongLeaseAndATakeoverAreNoProblem() {
        offer(0, Duration.ofMinutes(2));
        Candidacy second = offer(1, LEASE);
        assertNoProblemFor(75, 1);
        cluster.members.get(0).node().stop();
        assertNoProblemFor(5, 1);
        offer(2, LEASE);
        second.withdraw();
        assertNoProblemFor(40, 2);
        assertEquals("", problems(1));
    }

    @Test
    void aLostQuorumIsReportedUntilTheCandidateWithdraws() {
        Candidacy candidacy = offer(0, LEASE);
        cluster.members.get(1).node().crash();
        cluster.members.get(2).node().crash();
        cluster.seconds(50);
        assertTrue(problems(0).contains("cannot be acquired"), problems(0));
        candidacy.withdraw();
        assertNoProblemFor(2, 0);
    }

    private void assertNoProblemFor(int seconds, int node) {
        for (int i = 0; i < seconds; i += 2) {
            cluster.seconds(2);
            assertEquals("", problems(node));
        }
    }

    private String problems(int node) {
        return cluster.members.get(node).annulus().orElseThrow().diagnose().stream()
                .filter(problem -> problem.kind().equals("singleton"))
                .map(Problem::message)
                .collect(Collectors.joining());
    }

    private Candidacy offer(int node, Duration lease) {
        Candidacy candidacy = Cluster.keys(cluster.members.get(node))
                .leases()
                .run("report", "n" + node, lease, new Singleton() {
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
