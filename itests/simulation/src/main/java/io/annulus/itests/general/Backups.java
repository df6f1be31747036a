package io.annulus.itests.general;

import io.annulus.api.HintStatus;
import io.annulus.api.ring.Ring;
import io.annulus.replication.admin.StoreAnnulus;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.repair.SnapshotWait;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Snapshots of all nodes of a region, and restores of one node or of all. */
final class Backups {

    /** @param tick when the first snapshot was taken */
    private record Backup(long tick, boolean isHome, Map<SimulatedAnnulus, Runnable> snapshots, List<Ring> rings) {}

    private static final int LOOKS_AFTER_RESTORE = 300;

    private final Stage stage;
    private final NodeWork nodes;
    private final LeftOutNodes leftOut;
    private final Map<Region, Backup> backups = new HashMap<>();

    Backups(Stage stage, NodeWork nodes, LeftOutNodes leftOut) {
        this.stage = stage;
        this.nodes = nodes;
        this.leftOut = leftOut;
    }

    /** The nodes are visited one after another, while clients go on. */
    void take(Region region) {
        List<SimulatedAnnulus> living =
                region.nodes.stream().filter(node -> !node.node().isDead()).toList();
        if (region.absent.isPresent()
                || !region.isRepaired()
                || !living.stream().allMatch(SimulatedAnnulus::serves)) {
            return;
        }
        stage.note("OPERATOR takes snapshots of " + region);
        Backup backup = new Backup(stage.tick(), region.isHome, new LinkedHashMap<>(), new ArrayList<>());
        for (SimulatedAnnulus node : living) {
            if (!awaitHintsFor(region, node)) {
                stage.note("the snapshot of " + node.node() + " is refused, so the operator keeps the earlier ones");
                return;
            }
            node.node().store().backUp();
            backup.snapshots().put(node, node.node().store().keepBackup());
            node.annulus().flatMap(annulus -> annulus.ring().ring()).ifPresent(backup.rings()::add);
            stage.pause(0, 100);
        }
        backups.put(region, backup);
    }

    /** Returns whether {@code kv:snapshot} would go on. Without hints for the node, that wait would only move the snapshots further apart. */
    private boolean awaitHintsFor(Region region, SimulatedAnnulus node) {
        boolean isOwed = region.serving()
                .map(holder -> holder.annulus().orElseThrow().hints().getOrDefault(Region.idOf(node), HintStatus.NONE))
                .anyMatch(hints -> hints.records() > 0);
        // A node's status does not show its newest hints yet.
        boolean mayBeOwed = stage.ledger.hasStandInAcknowledgedWithin(2 * StoreAnnulus.STATUS_MILLIS);
        return node.annulus()
                .filter(any -> isOwed || mayBeOwed)
                .map(annulus -> stage.command(
                                "the snapshot of " + node.node() + " awaits hints",
                                () -> SnapshotWait.begin(annulus, SnapshotWait.MOST_MILLIS))
                        .filter(Set::isEmpty)
                        .isPresent())
                .orElse(true);
    }

    boolean restoreNode(Region region) {
        Optional<SimulatedAnnulus> chosen = stage.oneOf(region.present()).filter(any -> backups.containsKey(region));
        if (chosen.isEmpty() || region.absent.isPresent() || !region.bearsLoss()) {
            return false;
        }
        SimulatedAnnulus node = chosen.get();
        stage.note("OPERATOR restores " + node.node());
        node.node().stop();
        backups.get(region).snapshots().get(node).run();
        node.node().restore();
        region.lose(node.node().toString());
        region.restoredAlone.put(node, backups.get(region).rings());
        nodes.start(region, node);
        return true;
    }

    boolean restoreAll(Region region) {
        Backup backup = backups.get(region);
        if (backup == null
                || backup.isHome() != region.isHome
                || backup.snapshots().keySet().stream()
                        .anyMatch(node -> node.node().isDead())) {
            return false;
        }
        stage.note("OPERATOR restores all of " + region);
        region.change(Excuse.RESTORE, key -> true, () -> {
            leftOut.choose(region, backup.rings()).ifPresent(node -> {
                Map<SimulatedAnnulus, Runnable> others = new LinkedHashMap<>(backup.snapshots());
                others.remove(node);
                leftOut.restoreWithout(region, node, () -> restore(region, backup, others));
                stage.note("OPERATOR repeats the restore with " + node.node());
            });
            restore(region, backup, backup.snapshots());
        });
        return true;
    }

    private void restore(Region region, Backup backup, Map<SimulatedAnnulus, Runnable> snapshots) {
        region.machines().stream().filter(SimulatedNode::isRunning).forEach(SimulatedNode::stop);
        region.lineage++;
        snapshots.forEach((node, snapshot) -> {
            snapshot.run();
            node.node().restore();
            node.node().store().declareLatest();
        });
        stage.ledger.release(Excuse.RESTORE, region, fact -> fact.since() > backup.tick());
        stage.ledger
                .writes()
                .filter(write -> write.origin == region && write.end > backup.tick())
                .forEach(write -> write.generation = OptionalLong.empty());
        region.writtenOff.clear();
        nodes.bringBack(region);
        stage.pause(0, 2_000);
        snapshots.keySet().stream().filter(node -> !node.node().isRunning()).forEach(node -> nodes.start(region, node));
        readStandings(region, LOOKS_AFTER_RESTORE);
    }

    /** The operator reads each node's status after a restore. */
    private void readStandings(Region region, int looksLeft) {
        region.serving()
                .filter(node ->
                        node.annulus().orElseThrow().ring().explanation().contains("its snapshot lacks"))
                .forEach(node -> region.lackingArcs.put(
                        node, node.node().storage().identity().storeId()));
        if (looksLeft > 0) {
            stage.world.after(Duration.ofMillis(100), () -> readStandings(region, looksLeft - 1));
        }
    }
}
