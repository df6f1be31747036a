package io.annulus.itests.soak.event;

import io.annulus.itests.soak.cluster.Node;
import java.io.IOException;

/** A member stops cleanly and starts again. */
final class Restart implements Event {
    @Override
    public String run(Scene scene) throws IOException, InterruptedException {
        Node node = scene.memberToStop();
        scene.expectOutage(node);
        scene.stop(node);
        scene.bringBack(node);
        return node.name();
    }
}
