package io.annulus.itests.general;

import io.annulus.api.WriteOptions;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Token;
import io.annulus.simulator.Fault;
import io.annulus.simulator.FaultPlan;
import io.annulus.simulator.Incident;
import io.annulus.simulator.RandomFaults;
import io.annulus.simulator.SimulatedLoop;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.storage.QuarantinedRange;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Storms of faults, one at a time and in one region, and cuts of the links between regions. */
final class Weather {

    private static final Map<Ingredient, Set<Fault>> KINDS = new EnumMap<>(Map.of(
            Ingredient.NETWORK_FAULTS, EnumSet.range(Fault.CUT, Fault.ROUGH_NETWORK),
            Ingredient.PROCESS_FAULTS, EnumSet.range(Fault.POWER_CUT, Fault.PAUSE),
            Ingredient.DISK_FAULTS, EnumSet.range(Fault.SLOW_DISK, Fault.FAILED_SYNC),
            Ingredient.CLOCK_FAULTS, EnumSet.of(Fault.CLOCK_JUMP, Fault.CLOCK_DRIFT),
            Ingredient.RELOCATIONS, EnumSet.range(Fault.DIRECTORY_MOVED, Fault.DIRECTORY_REOWNED),
            Ingredient.DATA_LOSS,
                    EnumSet.copyOf(
                            Stream.of(Fault.values()).filter(Fault::losesData).toList())));

    private static final int INTERRUPTION_MILLIS = 30;

    private final Stage stage;
    private final Set<SimulatedLoop> failedDisks = new HashSet<>();
    private Optional<RandomFaults> storm = Optional.empty();
    private Optional<SickDisk> sickDisk = Optional.empty();
    private boolean takesNodesDown;
    private boolean hasEnded;
    private int storms;

    /** Whether storms that begin now destroy no data. */
    boolean sparesData;

    /** A moment in which a node loses all messages. Clients cause these, so they also happen in calm weather. */
    record Interruption(SimulatedAnnulus node, long fromNanos, long toNanos) {}

    Weather(Stage stage) {
        this.stage = stage;
        if (stage.plan.has(Ingredient.LINK_CUTS)) {
            cutLater();
        }
    }

    /** A storm seldom hits between the messages of one write. This at times cuts its node off there, until the write's short timeout. */
    static WriteOptions mayInterrupt(Call call, WriteOptions options) {
        Stage stage = call.stage();
        if (!stage.plan.has(Ingredient.NETWORK_FAULTS) || !stage.oneIn(4)) {
            return options;
        }
        Duration delay = Duration.ofNanos(stage.random.between(1_000_000, 3_500_000));
        stage.world.after(delay, () -> {
            Duration length = Duration.ofMillis(INTERRUPTION_MILLIS - 1).minus(delay);
            long now = stage.world.nanos();
            stage.note("FAULT " + call.node().node() + " is cut off for " + length.toMillis() + " ms");
            stage.interruptions.add(new Interruption(call.node(), now, now + length.toNanos()));
            Cancellable cut = stage.world.network().isolate(call.node().node());
            stage.world.after(length, cut::cancel);
        });
        return options.withTimeoutMillis(INTERRUPTION_MILLIS);
    }

    /** Proposers take turns, so their rounds overlap only if one stalls. This pauses a node for longer than its turn. */
    static void outlastTurn(Call call) {
        if (call.node().node().isRunning()) {
            call.node().node().pause(Duration.ofMillis(call.stage().random.between(260, 340)));
        }
    }

    /** Begins a storm of some of the seed's faults, or at times ends the one that is running. */
    void change() {
        if (stage.plan.has(Ingredient.DISK_FAULTS) && storm.isEmpty() && sickDisk.isEmpty() && stage.oneIn(3)) {
            sickDisk = stage.oneOf(stage.anyOf(stage.regions)
                            .serving()
                            .filter(node -> !hasDiskFailed(node.node())
                                    && !node.node().loop().isPaused()))
                    .map(node -> new SickDisk(stage, node));
            stage.pause(0, 12_000);
        }
        if (storm.isPresent() && stage.oneIn(4)) {
            endStorm();
        } else if (storm.isEmpty() && !stage.oneIn(4)) {
            begin(stage.anyOf(stage.regions));
        }
    }

    /** Ends a storm that would start and stop nodes behind the operator's back. */
    void leaveNodesAlone() {
        if (takesNodesDown) {
            endStorm();
        }
    }

    /** Whether the disk of a node was full or has failed since the node started. */
    boolean hasDiskFailed(SimulatedNode node) {
        return failedDisks.contains(node.loop());
    }

    void calm() {
        sickDisk.ifPresent(SickDisk::end);
        endStorm();
    }

    private void endStorm() {
        storm.ifPresent(RandomFaults::end);
        stage.runningFaults -= storm.isPresent() ? 1 : 0;
        storm = Optional.empty();
        takesNodesDown = false;
    }

    void end() {
        hasEnded = true;
        calm();
        stage.links.heal();
    }

    private void begin(Region region) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        KINDS.forEach((group, kinds) -> {
            boolean isPossible =
                    group != Ingredient.DATA_LOSS || !sparesData && region.bearsLoss() && region.absent.isEmpty();
            if (stage.plan.has(group) && isPossible && !stage.oneIn(4)) {
                faults.addAll(kinds);
            }
        });
        if (!region.canSpareOwner()) {
            faults.remove(Fault.DEATH);
        }
        if (faults.isEmpty()) {
            return;
        }
        takesNodesDown = faults.stream().anyMatch(fault -> fault.takesDown() || fault.losesData());
        FaultPlan plan = new FaultPlan(faults, 2, 1, Duration.ofMillis(stage.random.between(300, 1_500)));
        List<SimulatedNode> nodes =
                region.machines().stream().filter(SimulatedNode::isRunning).toList();
        stage.runningFaults++;
        storm = Optional.of(new RandomFaults(
                stage.world,
                nodes,
                plan,
                stage.random.fork("storm " + ++storms),
                incident -> strike(region, incident)));
    }

    private void strike(Region region, Incident incident) {
        stage.note("FAULT " + incident.kind() + " " + incident.node());
        sickDisk.ifPresent(disk -> disk.onFault(incident));
        stage.expiries.readClocks();
        KINDS.forEach((group, kinds) -> kinds.stream()
                .filter(fault -> incident.kind().startsWith(fault.toString()))
                .forEach(fault -> {
                    stage.struck.add(fault);
                    stage.met.add(group);
                }));
        stage.clocks.look();
        if (Stream.of(Fault.FULL_DISK, Fault.FAILED_SYNC).map(Fault::toString).anyMatch(incident.kind()::startsWith)) {
            failedDisks.add(region.node(new NodeId(incident.node())).node().loop());
        }
        if (incident.kind().equals("records destroyed")) {
            Predicate<Key> keys = destroyedOn(region.node(new NodeId(incident.node())));
            region.lose(incident.node(), keys);
            stage.ledger.loseMajority(region, keys);
        } else if (incident.losesData()) {
            // This fault reports each of its hits later.
            region.lose(incident.node(), key -> !incident.kind().startsWith(Fault.TWO_OWNERS_CORRUPT.toString()));
        }
    }

    /** A map quarantines the records of its open tables at once. The LSM engine finds them only later. */
    private Predicate<Key> destroyedOn(SimulatedAnnulus node) {
        List<Space> known = stage.spaces.stream()
                .filter(space -> !stage.plan.has(Ingredient.LSM)
                        && node.keyspace(space.keyspace).isPresent())
                .toList();
        List<Token> tokens = node.node().storage().integrity().quarantined().stream()
                .map(QuarantinedRange::from)
                .toList();
        return key -> !known.contains(key.space()) || tokens.contains(Token.of(key.bytes()));
    }

    /** A cut may work in one direction only, and may outlast the backlog or a purge. */
    private void cutLater() {
        stage.world.after(Duration.ofMillis(stage.random.between(0, 8_000)), () -> {
            if (hasEnded) {
                return;
            }
            Region from = stage.anyOf(stage.regions);
            Region to = stage.oneOf(stage.regions.stream().filter(other -> other != from))
                    .orElseThrow();
            stage.note("FAULT the link from " + from + " to " + to + " is cut");
            stage.met.add(Ingredient.LINK_CUTS);
            stage.links.set(from.name, to.name, true);
            stage.links.set(to.name, from.name, !stage.oneIn(4));
            stage.world.after(Duration.ofMillis(stage.random.between(100, stage.oneIn(2) ? 2_000 : 40_000)), () -> {
                stage.note("the links are whole");
                stage.links.heal();
                cutLater();
            });
        });
    }
}
