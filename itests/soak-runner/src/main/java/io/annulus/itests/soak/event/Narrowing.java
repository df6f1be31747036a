package io.annulus.itests.soak.event;

import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Node;
import io.annulus.rig.process.OwnPath;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The path MTU of one member drops, with or without ICMP, and is restored. Calls may time out only in the first ten seconds. */
final class Narrowing implements Event {

    private static final List<Integer> MTUS = List.of(1_280, 1_400, 1_450);
    private static final long ADAPTING_MILLIS = 10_000;

    @Override
    public boolean isPossible(Cluster cluster) {
        return cluster.hasPaths();
    }

    @Override
    public String run(Scene scene) throws IOException, InterruptedException {
        Node node = scene.anyMember();
        OwnPath path = scene.cluster().pathOf(node);
        int mtu = scene.oneOf(MTUS);
        boolean hasIcmp = scene.random().nextBoolean();
        scene.expectErrors(any -> true, "(OutcomeUnknown|Unavailable)Exception")
                .endAt(scene.run().millis() + ADAPTING_MILLIS);
        if (hasIcmp) {
            path.mtu(mtu);
        } else {
            path.dropAbove(mtu);
        }
        TimeUnit.MILLISECONDS.sleep(ADAPTING_MILLIS);
        scene.linger();
        path.restore();
        for (Node each : scene.cluster().running()) {
            scene.cluster().pathOf(each).forgetMtus();
        }
        return node.name() + " to " + mtu + (hasIcmp ? " with ICMP" : " without ICMP");
    }
}
