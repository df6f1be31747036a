package io.annulus.itests.soak.event;

import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Node;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A member hands over its data and leaves for good. */
final class Decommission implements Event {
    @Override
    public boolean isPossible(Cluster cluster) {
        return cluster.size() > Cluster.FOUNDERS;
    }

    @Override
    public String run(Scene scene) throws IOException, InterruptedException {
        Map<Boolean, List<Node>> lasting = scene.cluster().running().stream()
                .collect(Collectors.partitioningBy(node -> Cluster.LASTING.contains(node.name())));
        Node node = scene.oneOf(lasting.get(false));
        if (!scene.changeRing(scene.oneOf(lasting.get(true)), "decommission", node.name())) {
            return node.name() + ", unfinished";
        }
        scene.stop(node);
        scene.cluster().remove(node);
        return node.name();
    }
}
