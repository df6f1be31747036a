package io.annulus.itests.soak.event;

import io.annulus.itests.soak.cluster.Node;
import java.io.IOException;

/** A member takes a backup and verifies it. No call may fail. */
final class Backup implements Event {
    @Override
    public String run(Scene scene) throws IOException {
        Node node = scene.anyMember();
        return node.name() + ", " + node.operate("backup").get(0) + " keys";
    }
}
