package io.annulus.itests.soak.event;

import io.annulus.itests.soak.check.Explanations;
import io.annulus.itests.soak.cluster.Node;
import java.io.IOException;

/** A member is killed, stays away for a while and starts again. */
final class Kill implements Event {
    /** Until the others suspect the node, they forward writes to it. */
    private static final long DETECTION_MILLIS = 5_000;

    @Override
    public String run(Scene scene) throws IOException, InterruptedException {
        Node node = scene.memberToStop();
        Explanations.Explanation own = scene.expectErrors(node::is, "Disconnected");
        Explanations.Explanation silence = scene.expectProblems(node::is, "(ready: |live: )?Disconnected");
        Explanations.Explanation forwarded =
                scene.expectErrors(name -> !node.is(name), "OutcomeUnknownException: .*\\b" + node.name() + "\\b");
        scene.expectOutage(node);
        node.kill();
        scene.endSoon(own, silence);
        forwarded.endAt(scene.run().millis() + DETECTION_MILLIS);
        scene.linger();
        scene.bringBack(node);
        return node.name();
    }
}
