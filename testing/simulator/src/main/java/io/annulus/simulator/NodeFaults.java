package io.annulus.simulator;

import io.annulus.api.cluster.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** How a node, or its disk, is lost for a while or for good; an {@link Operator} brings it back. */
final class NodeFaults {

    /** Few, so that addresses are used again. */
    private static final int SPARE_ADDRESSES = 3;

    private final Operator operator;

    NodeFaults(Operator operator) {
        this.operator = operator;
    }

    Strike powerCut(Scene scene) {
        scene.node().crash();
        return broughtBack(scene);
    }

    Strike kill(Scene scene) {
        scene.node().kill();
        return broughtBack(scene);
    }

    Strike stop(Scene scene) {
        operator.close(scene.node());
        return broughtBack(scene);
    }

    Strike moveDirectory(Scene scene) {
        SimulatedNode node = scene.node();
        operator.close(node);
        operator.backUp(node);
        node.store().move();
        return broughtBack(scene);
    }

    /** Seeds follow the node, as DNS names would; running nodes learn of that at their next start. */
    Strike changeAddress(Scene scene) {
        Strike down = scene.random().nextInt(2) == 0 ? stop(scene) : kill(scene);
        List<SimulatedNode> all = scene.world().nodes();
        List<Endpoint> free = IntStream.rangeClosed(1, all.size() + SPARE_ADDRESSES)
                .mapToObj(SimulatedWorld::endpoint)
                .filter(endpoint -> all.stream()
                        .noneMatch(node -> node.settings().endpoint().equals(endpoint)))
                .toList();
        Endpoint from = scene.node().settings().endpoint();
        Endpoint to = free.get(scene.random().nextInt(free.size()));
        all.forEach(node -> node.replaceSeed(from, to));
        scene.node().moveTo(to, scene.node().settings().seeds());
        return new Strike(" to " + to, down.mend());
    }

    Strike changeOwner(Scene scene) {
        Strike down = scene.random().nextInt(2) == 0 ? stop(scene) : kill(scene);
        scene.node().store().changeOwner();
        return down;
    }

    /** Nothing unless the other node of the scene knows better than the backup. */
    Optional<Strike> rollBackDisk(Scene scene) {
        SimulatedNode node = scene.node();
        if (!operator.knowsBetterThanBackup(scene.other(), node)) {
            return Optional.empty();
        }
        node.crash();
        node.store().rollBack();
        operator.goesBack(node);
        return Optional.of(broughtBack(scene));
    }

    Strike corruptTwoOwners(Scene scene) {
        return TwoOwnerCorruption.strike(scene, operator);
    }

    Strike pause(Scene scene) {
        scene.node().pause(scene.length());
        return new Strike("", scene.node()::resume);
    }

    Strike failSync(Scene scene) {
        SimulatedNode node = scene.node();
        node.store().setFailsSync(true);
        Strike fenced = broughtBack(scene);
        return new Strike("", () -> {
            node.store().setFailsSync(false);
            if (node.isRunning()) {
                operator.close(node);
            }
            fenced.mend().run();
        });
    }

    Strike replaceDisk(Scene scene) {
        scene.node().crash();
        scene.node().wipe();
        operator.lostEvidence();
        return broughtBack(scene);
    }

    /** Nothing when there was no backup yet. */
    Optional<Strike> restoreDisk(Scene scene) {
        if (!operator.hasBackup(scene.node())) {
            return Optional.empty();
        }
        scene.node().crash();
        scene.node().restore();
        operator.goesBack(scene.node());
        return Optional.of(broughtBack(scene));
    }

    /** Nothing when the disk holds nothing that can be damaged so. */
    Optional<Strike> damage(Scene scene, SimulatedStore.Damage kind) {
        return scene.node().store().damage(kind)
                ? Optional.of(new Strike("", () -> operator.replaceDisk(scene.node())))
                : Optional.empty();
    }

    Strike die(Scene scene) {
        scene.node().die();
        operator.lostEvidence();
        operator.takenDown(scene.node());
        return new Strike("", () -> {});
    }

    private Strike broughtBack(Scene scene) {
        operator.takenDown(scene.node());
        return new Strike("", () -> operator.bringBack(scene.node()));
    }
}
