package io.annulus.itests.soak.event;

import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Node;
import java.io.IOException;
import java.util.Map;

/** A disposable member joins, is replaced by one with a new name and an empty disk, and that one stops too. No command is given. */
final class Redeploy implements Event {

    private static final Map<String, String> DISPOSABLE =
            Map.of("annulus.ring/disposable.members", Integer.toString(Cluster.FOUNDERS));

    @Override
    public boolean isPossible(Cluster cluster) {
        return cluster.size() < Join.MAX_MEMBERS;
    }

    @Override
    public String run(Scene scene) throws IOException, InterruptedException {
        Node old = scene.cluster().add(DISPOSABLE);
        scene.linger();
        if (scene.isOver()) {
            return old.name() + ", unfinished";
        }
        boolean isNewFirst = scene.random().nextBoolean() && isPossible(scene.cluster());
        if (!isNewFirst) {
            dispose(scene, old);
        }
        Node successor = scene.cluster().add(DISPOSABLE);
        if (isNewFirst) {
            dispose(scene, old);
        }
        scene.linger();
        dispose(scene, successor);
        return old.name() + " by " + successor.name() + (isNewFirst ? ", new first" : ", old first");
    }

    private static void dispose(Scene scene, Node node) throws IOException, InterruptedException {
        scene.stop(node);
        scene.cluster().remove(node);
    }
}
