package io.annulus.itests.jcache;

import io.annulus.embedded.AnnulusNode;
import io.annulus.jcache.AnnulusCachingProvider;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/** Runs the node on which the TCK's provider keeps its caches. */
public final class TckNode implements TestExecutionListener {
    private AnnulusNode node;

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        node = Nodes.start(1).get(0);
        AnnulusCachingProvider.use(node.keyspace(Nodes.KEYSPACE));
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        node.close();
    }
}
