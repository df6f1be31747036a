package io.annulus.itests.general;

import io.annulus.api.admin.Problem;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.replication.TombstoneConfig;
import io.annulus.simulator.Fault;
import io.annulus.spi.directory.Lineage;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the operator does to nodes: restarts, edits, upgrades, absences and removals. */
final class NodeWork {

    private static final Duration START = Duration.ofSeconds(8);

    private final Stage stage;
    private final RingWork rings;
    private final Map<Region, Cancellable> cuts = new HashMap<>();

    /** Nodes that run with other files than the operator's. */
    private final Set<SimulatedAnnulus> unedited = new LinkedHashSet<>();

    /** The keyspace for which a node has a file with a wrong mode. */
    private final Map<SimulatedAnnulus, Space> misfiled = new HashMap<>();

    NodeWork(Stage stage, RingWork rings) {
        this.stage = stage;
        this.rings = rings;
    }

    boolean restartAll(Region region) {
        restart(region, region.nodes);
        if (stage.plan.has(Ingredient.RELOCATIONS)) {
            moveAndDeclareLatest(region);
        }
        return true;
    }

    /** Moves the directory of each sound member, and truthfully declares it the latest. */
    private void moveAndDeclareLatest(Region region) {
        for (RingMember member : region.ring().map(Ring::members).orElse(List.of())) {
            if (region.absent.isEmpty() && region.losses == 0 && region.isSound(member)) {
                SimulatedAnnulus node = region.node(member.node());
                node.node().stop();
                if (node.node().store().move()) {
                    stage.note("OPERATOR moves the directory of " + node.node() + " and declares it the latest");
                    node.node().store().declareLatest();
                }
                start(region, node);
                stage.poll(node::serves, START);
            }
        }
    }

    /** Edits one setting. At times the operator is interrupted after some of the nodes. */
    boolean edit(Region region) {
        Settings settings = region.settings;
        Space space = stage.anyOf(stage.spaces);
        if (stage.oneIn(6)) {
            return editMode(region, space);
        }
        if (stage.spaces.contains(Space.BOUNDED) && stage.oneIn(2)) {
            return editBound(region);
        }
        switch (stage.random.nextInt(6)) {
            case 0 -> {
                settings.switchedFeeds.add(space);
                settings.keys.compute(
                        space.setting("feed"), (key, old) -> Boolean.toString(!Boolean.parseBoolean(old)));
            }
            case 1 ->
                settings.tombstones =
                        stage.plan.has(Ingredient.PURGE) ? stage.anyPeriods() : TombstoneConfig.ofHours(48);
            default -> settings.keys.put(space.setting("copies"), Integer.toString(region.chooseCopies()));
        }
        return distribute(region);
    }

    /** Changes the version bound or the merge function of the bounded keyspace, by command or in the files. Readers ask as before. */
    private boolean editBound(Region region) {
        Map.Entry<String, String> edit = stage.oneIn(4)
                ? Map.entry("merge", stage.anyOf(List.of("", "unregistered")))
                : Map.entry("maxVersionsBehind", Integer.toString(stage.anyOf(List.of(0, 1, 5, 20))));
        if (stage.oneIn(2)) {
            region.settings.keys.put(Space.BOUNDED.setting(edit.getKey()), edit.getValue());
            return distribute(region);
        }
        return region.desk()
                .flatMap(SimulatedAnnulus::annulus)
                .flatMap(annulus -> stage.command(
                        "OPERATOR sets " + edit + " in " + region,
                        () -> annulus.changeKeyspace(Space.BOUNDED.keyspace, Map.ofEntries(edit))))
                .isPresent();
    }

    /** Gives one of several members a file with another mode by mistake. */
    private boolean editMode(Region region, Space space) {
        Optional<SimulatedAnnulus> node = stage.oneOf(region.serving())
                .filter(any -> unedited.isEmpty()
                        && region.absent.isEmpty()
                        && region.present()
                                .allMatch(each -> Definitions.KEYSPACES.isIn(
                                        AgreedValues.of(Region.ringOf(each)), space.keyspace))
                        && region.ring().orElseThrow().members().size() > 2);
        node.ifPresent(edited -> {
            Map<String, String> keys = new TreeMap<>(region.settings.keys);
            keys.keySet().removeIf(key -> key.startsWith(space.setting("")));
            keys.put(space.setting("mode"), space == Space.LATEST ? "linearizable" : "last-write-wins");
            stage.note("OPERATOR edits the mode of " + space + " on " + edited.node());
            edited.node().stop();
            edited.configure(region.settings.wiring(keys), region.settings.upkeep());
            edited.node().restart();
            unedited.add(edited);
            misfiled.put(edited, space);
        });
        return node.isPresent();
    }

    /** After a drop the first file defines the keyspace, and the clients cannot follow it to another mode. */
    boolean hasWrongMode(Region region, Space space) {
        return region.nodes.stream().anyMatch(node -> misfiled.get(node) == space);
    }

    /** Changes a key in the files of all nodes. Each reads it at its next start. */
    void editLater(Region region, String key, String value) {
        region.settings.keys.put(key, value);
        unedited.addAll(region.nodes);
    }

    private boolean distribute(Region region) {
        Settings settings = region.settings;
        stage.note("OPERATOR edits the files of " + region + ": " + settings.keys + ", " + settings.tombstones);
        unedited.addAll(region.nodes);
        restart(
                region,
                stage.oneIn(3)
                        ? region.nodes.stream().filter(any -> stage.oneIn(2)).toList()
                        : region.nodes);
        return true;
    }

    void finishEdits(Region region) {
        restart(region, region.nodes.stream().filter(unedited::contains).toList());
    }

    boolean upgrade(Region region) {
        if (!region.settings.isUpgraded) {
            region.settings.isUpgraded = true;
            region.upgradeNanos = stage.world.nanos();
            unedited.addAll(region.nodes);
        }
        if (region.isAt(FeatureLevel.highest())) {
            return false;
        }
        finishEdits(region);
        return region.desk()
                .flatMap(SimulatedAnnulus::topology)
                .flatMap(topology -> stage.command("OPERATOR upgrades " + region, () -> topology.commitUpgrade(false)))
                .isPresent();
    }

    /** A region that cannot store another's overwrites is reported with the advice to upgrade. */
    void upgradeIfAdvised(Region region) {
        boolean holdsUpLink = stage.regions.stream()
                .flatMap(Region::serving)
                .flatMap(node -> node.annulus().orElseThrow().diagnose().stream())
                .anyMatch(problem -> problem.message().contains("region " + region + " needs feature level"));
        if (holdsUpLink
                || region.serving()
                        .flatMap(node -> node.annulus().orElseThrow().diagnose().stream())
                        .anyMatch(problem -> problem.kind().equals("definition")
                                || problem.message().contains("kv:upgrade"))) {
            upgrade(region);
        }
    }

    /** Stops a node or cuts it off, or brings back the one that is absent. */
    boolean absence(Region region) {
        if (region.absent.isPresent()) {
            bringBack(region);
            return true;
        }
        region.absent = stage.oneOf(region.serving())
                .filter(any -> region.serving().count() > 1 && region.writtenOff.isEmpty());
        region.absent.ifPresent(node -> {
            if (stage.oneIn(2)) {
                stage.note("OPERATOR finds " + node.node() + " cut off");
                cuts.put(region, stage.world.network().isolate(node.node()));
            } else {
                stage.note("OPERATOR finds " + node.node() + " down");
                node.node().crash();
            }
        });
        return region.absent.isPresent();
    }

    void bringBack(Region region) {
        region.absent.ifPresent(node -> {
            stage.note("OPERATOR brings " + node.node() + " back");
            region.absent = Optional.empty();
            Optional.ofNullable(cuts.remove(region)).ifPresent(Cancellable::cancel);
            if (!node.node().isRunning() && !node.node().isDead()) {
                start(region, node);
            }
            if (!region.writtenOff.isEmpty()) {
                readmit(region, node);
            }
        });
    }

    boolean removeAbsent(Region region) {
        Optional<RingMember> member = region.absent.flatMap(node -> region.ring().stream()
                .flatMap(ring -> ring.members().stream())
                .filter(each -> each.node().equals(Region.idOf(node)))
                .findFirst());
        if (member.isEmpty() || !region.bearsLoss() || !region.canSpareOwner() || !region.writtenOff.isEmpty()) {
            return false;
        }
        stage.pause(4_000, 6_000);
        return rings.bury(region, List.of(member.get()));
    }

    /** Two of five owners die, so that the voters keep their majority and some keys do not. */
    boolean loseMajority(Region region, Clients clients) {
        List<RingMember> members =
                new ArrayList<>(region.ring().map(Ring::members).orElse(List.of()));
        if (members.size() < 5 || region.absent.isPresent() || !region.bearsLoss() || !region.canSpareOwner()) {
            return false;
        }
        // A moved directory has no vote until it is confirmed, so two more deaths would need kv:recover.
        if (!stage.poll(() -> members.stream().allMatch(region::isSound), Duration.ofSeconds(5))) {
            return false;
        }
        List<RingMember> dead = Stream.generate(() -> members.remove(stage.random.nextInt(members.size())))
                .limit(2)
                .toList();
        // The survivor of a key may lack what the two others have decided.
        Cancellable cut = stage.world
                .network()
                .isolate(region.node(stage.anyOf(members).node()).node());
        for (int rounds = stage.random.nextInt(3); rounds > 0; rounds--) {
            clients.wake();
            stage.pause(1_000, 2_500);
        }
        cut.cancel();
        stage.note("OPERATOR finds " + dead + " dead");
        List<Fact> promised = stage.ledger.overlapping(region);
        for (RingMember member : dead) {
            region.node(member.node()).node().die();
            region.lose(member.node().name());
        }
        stage.ledger.loseMajority(region);
        if (region.isAt(FeatureLevel.FIFTH)) {
            region.doubted.addAll(promised);
        }
        stage.pause(4_000, 6_000);
        return rings.bury(region, dead);
    }

    /** A node whose disk was full at its start says in its log that it must be restarted. */
    void restartFailed(Region region) {
        if (stage.struck.contains(Fault.FULL_DISK) || stage.struck.contains(Fault.FAILED_SYNC)) {
            restart(
                    region,
                    region.nodes.stream()
                            .filter(node -> node.startFailure().isPresent())
                            .toList());
        }
    }

    /** What problems and runbooks advise for nodes that cannot find their place by themselves. */
    void rescue(Region region) {
        for (SimulatedAnnulus node : region.present().toList()) {
            if (waitsForLostWitness(region, node) || isSoleCopy(node) || lacksArcsAndBlocksVotes(region, node)) {
                stage.note("OPERATOR declares the directory of " + node.node() + " the latest");
                node.node().stop();
                node.node().store().declareLatest();
                start(region, node);
            } else if (LeftOutNodes.hasDiscardedSnapshot(region, node)) {
                stage.note("OPERATOR starts " + node.node() + " on an empty directory");
                region.restoredAlone.remove(node);
                node.node().stop();
                node.node().wipe();
                start(region, node);
            } else if (region.addresses.needsNewSeeds(region, node)) {
                stage.note("OPERATOR gives " + node.node() + " the new seeds");
                restart(region, List.of(node));
            }
        }
    }

    /** The operator knows that the directory was only moved, and that its witness has lost its data. */
    private static boolean waitsForLostWitness(Region region, SimulatedAnnulus node) {
        return node.serves()
                && region.losses > 0
                && !region.lastLost.equals(node.node().toString())
                && node.node().storage().lineage().provenance() == Lineage.Provenance.MOVED
                && node.annulus().orElseThrow().diagnose().stream()
                        .anyMatch(problem -> problem.kind().equals(Problem.STANDING)
                                && problem.message().contains(region.lastLost));
    }

    /** The restore runbook accepts the gaps of a snapshot if too few voters remain to rebuild its node. No loss is excused. */
    private static boolean lacksArcsAndBlocksVotes(Region region, SimulatedAnnulus node) {
        return region.lackingArcs.containsKey(node)
                && node.annulus().stream()
                        .filter(annulus -> annulus.ring().standing() == RingState.Standing.AMNESIAC)
                        .flatMap(annulus -> annulus.diagnose().stream())
                        .anyMatch(problem -> problem.message().contains("restore the data directories of"))
                && region.lackingArcs.remove(
                        node, node.node().storage().identity().storeId());
    }

    private static boolean isSoleCopy(SimulatedAnnulus node) {
        return node.annulus().stream()
                .flatMap(annulus -> annulus.diagnose().stream())
                .anyMatch(problem -> problem.message().contains("is the only member and runs on a copied")
                        || problem.kind().equals(Problem.BACKUP)
                                && problem.message().contains("Declare that directory the latest")
                                && Region.ringOf(node).members().size() == 1);
    }

    void start(Region region, SimulatedAnnulus node) {
        node.configure(region.settings.wiring(node.node()), region.settings.upkeep());
        region.missingFiles.put(
                node,
                stage.spaces.stream()
                        .filter(space -> region.settings.of(space).isEmpty())
                        .toList());
        unedited.remove(node);
        misfiled.remove(node);
        node.node().store().setFull(false);
        node.node().restart();
    }

    /** What a removed node acknowledges counts again once it has heard of its removal. */
    private void readmit(Region region, SimulatedAnnulus node) {
        long epoch = region.ring().map(Ring::epoch).orElse(0L);
        Runnable[] look = new Runnable[1];
        look[0] = () -> {
            if (node.node().isDead() || node.serves() && Region.ringOf(node).epoch() >= epoch) {
                region.lose(node.node().toString());
                region.writtenOff.remove(node.node().toString());
            } else {
                stage.world.after(Duration.ofSeconds(1), look[0]);
            }
        };
        stage.world.after(Duration.ofSeconds(1), look[0]);
    }

    void restart(Region region, List<SimulatedAnnulus> nodes) {
        for (SimulatedAnnulus node : nodes) {
            if (node.node().isRunning() && region.absent.filter(node::equals).isEmpty()) {
                stage.note("OPERATOR restarts " + node.node());
                node.node().stop();
                stage.pause(0, 300);
                start(region, node);
                stage.poll(node::serves, START);
                stage.pause(100, 800);
            }
        }
    }
}
