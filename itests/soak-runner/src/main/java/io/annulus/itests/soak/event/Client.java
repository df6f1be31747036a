package io.annulus.itests.soak.event;

import io.annulus.itests.soak.cluster.Node;
import java.io.IOException;
import java.util.Map;

/** A node of weight 0 comes under a new name, takes its share of the calls, and goes. */
final class Client implements Event {
    @Override
    public String run(Scene scene) throws IOException, InterruptedException {
        Node client = scene.cluster().add(Map.of("annulus.node/weight", "0"));
        scene.linger();
        scene.stop(client);
        scene.cluster().remove(client);
        return client.name();
    }
}
