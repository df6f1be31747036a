package org.example.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Candidacy;
import io.annulus.testkit.AnnulusExtension;
import io.annulus.testkit.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ReportJobTest {
    private static final Duration LEASE = Duration.ofSeconds(10);

    @RegisterExtension
    final AnnulusExtension annulus = AnnulusExtension.cluster(3).withProjectBundle();

    @Test
    void theJobMovesWhenItsNodeIsCutOff(TestCluster cluster) {
        ReportJob here = new ReportJob();
        ReportJob there = new ReportJob();
        cluster.keyspace("jobs", 1).leases().run("report", "node1", LEASE, here);
        cluster.advance(LEASE);
        Candidacy second = cluster.keyspace("jobs", 2).leases().run("report", "node2", LEASE, there);
        cluster.advance(LEASE.multipliedBy(2));
        assertTrue(here.state().startsWith("runs here"));
        assertEquals("stands by", there.state());

        cluster.isolate(1);
        cluster.advance(LEASE.multipliedBy(2));

        assertEquals("stands by", here.state());
        assertTrue(there.state().startsWith("runs here"));
        assertTrue(second.withdraw().toCompletableFuture().join());
    }
}
