package io.annulus.itests.soak.event;

import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Node;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A member is drained, and a client that ignores readiness goes on calling through it. Every node must raise an alarm. */
final class Drain implements Event {
    private static final long LENGTH_MILLIS = 20_000;
    private static final long PAUSE_MILLIS = 250;

    @Override
    public String run(Scene scene) throws IOException, InterruptedException {
        Node node = scene.memberToStop();
        scene.expectErrors(node::is, "StoreClosedException|IllegalStateException: No service");
        scene.expectProblems(node::is, "drain:|ready:");
        scene.expectAlarms("drain", node);
        node.operate("drain");
        for (long end = scene.run().millis() + LENGTH_MILLIS; scene.run().millis() < end; ) {
            long start = scene.run().millis();
            scene.monitor().called(node, Cluster.CAUSAL, node.call("get", List.of(Cluster.CAUSAL, "absent")), start);
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
        node.operate("undo-drain");
        node.await("readiness", () -> node.operate("objections", "READY").isEmpty());
        return node.name();
    }
}
