package io.annulus.itests.soak.event;

import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Node;
import io.annulus.rig.process.OwnDisk;
import java.io.IOException;

/** The disk of a member is full for a while. The member must report that, and the other owners must carry all calls. */
final class Fill implements Event {
    /** Below the default reserve, and enough for deletes. */
    private static final long FREE_BYTES = 448L << 20;

    @Override
    public boolean isPossible(Cluster cluster) {
        return cluster.disk().isPresent();
    }

    @Override
    public String run(Scene scene) throws IOException, InterruptedException {
        Node node = scene.cluster().running().stream()
                .filter(each -> each.is(Cluster.FIRST))
                .findAny()
                .orElseThrow();
        OwnDisk disk = scene.cluster().disk().orElseThrow();
        long size = disk.root().toFile().getTotalSpace();
        scene.expectProblems(node::is, "storage: .*disk|catching-up:");
        scene.expectAlarms("storage|catching-up", node);
        node.await("a full disk", () -> {
            // The node frees what it can, such as spare segments.
            disk.resize(disk.root().toFile().getTotalSpace() - disk.freeBytes() + FREE_BYTES);
            return node.operate("problems").stream().anyMatch(text -> text.contains("The disk is full"));
        });
        scene.linger();
        disk.resize(size);
        return node.name();
    }
}
