package io.annulus.itests.soak.event;

import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Node;
import java.io.IOException;
import java.util.Map;

/** A new node starts and joins the ring. No call may fail. */
final class Join implements Event {
    static final int MAX_MEMBERS = 5;

    @Override
    public boolean isPossible(Cluster cluster) {
        return cluster.size() < MAX_MEMBERS;
    }

    @Override
    public String run(Scene scene) throws IOException, InterruptedException {
        Node node = scene.cluster().add(Map.of());
        return node.name() + (scene.changeRing(node, "join") ? "" : ", unfinished");
    }
}
