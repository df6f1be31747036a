package io.annulus.itests.jcache;

import io.annulus.embedded.AnnulusNode;
import io.annulus.jcache.AnnulusCachingProvider;
import io.annulus.rig.process.LocalCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/** Runs the node on which the TCK's provider keeps its caches. */
public final class TckNode implements TestExecutionListener {
    private AnnulusNode node;

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        try {
            node = LocalCluster.inTarget(1)
                    .withKeyspace("jcache", "linearizable")
                    .set("annulus.keyspace-jcache/copies", 1)
                    .node(0)
                    .start()
                    .embedded();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        node.awaitServing(60);
        node.awaitMembersUp(1, 60);
        AnnulusCachingProvider.use(node.keyspace("jcache"));
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        node.close();
    }
}
