package io.annulus.itests.general;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.rig.sim.SimulatedDns;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedRandom;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Movement;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One ring with its nodes, and what the checkers must know about its past. */
final class Region {

    final String name;
    final List<SimulatedAnnulus> nodes;
    final Settings settings;
    final SimulatedRing rig;
    final SimulatedDns dns = new SimulatedDns();
    final KnownAddresses addresses = new KnownAddresses();

    /** Rises when the operator replaces data, as by a restore. Operations that span a change of era are not judged. */
    int era;

    /** Rises with each restore of the whole ring, from snapshots or from a backup. */
    int lineage;

    /** While true, the operator is replacing data, and no era holds. */
    boolean isChanging;

    /** How often a node has lost its data or was declared dead. */
    int losses;

    /** The node that has lost its data last. */
    String lastLost = "";

    /** The lowest N that was ever asked for. */
    int lowestCopies;

    /** When the operator began to install the newest release, which happens at most once; 0 before that. */
    long upgradeNanos;

    /** Whether this region may write the linearizable keyspace. */
    boolean isHome = true;

    /** A node that is stopped or cut off until the operator brings it back. */
    Optional<SimulatedAnnulus> absent = Optional.empty();

    /** Nodes that were declared dead and may not know it yet. What they acknowledge is not promised to last. */
    final Set<String> writtenOff = new HashSet<>();

    /** The nodes that have lost data since the ring was last found repaired. */
    final Set<String> unrepaired = new HashSet<>();

    /** The promises of a majority that has died. A read that claims an overlap owes them until the loss is accepted, or more data is lost or replaced. */
    final Set<Fact> doubted = new HashSet<>();

    /** The keyspaces without whose files the operator has last started a node. */
    final Map<SimulatedAnnulus, List<Space>> missingFiles = new HashMap<>();

    /** The nodes that have reported arcs which their snapshot lacks, with the store id that they then took. */
    final Map<SimulatedAnnulus, Long> lackingArcs = new HashMap<>();

    /** Whether the operator has begun to rebuild such a node. That replaces an owner, and so may put arcs in doubt, but excuses no write. */
    boolean hasRebuiltLackingNode;

    /** The nodes that were restored alone, with the rings in the snapshots of that time. */
    final Map<SimulatedAnnulus, List<Ring>> restoredAlone = new HashMap<>();

    /** The nodes that the operator has tried to add, once for each attempt. */
    final List<NodeId> invited = new ArrayList<>();

    private final Stage stage;
    private long lossNanos = Long.MIN_VALUE / 2;

    Region(Stage stage, String name, Seams seams) {
        this.stage = stage;
        this.name = name;
        Plan plan = stage.plan;
        boolean isFirst = stage.regions.isEmpty();
        int founders = isFirst && plan.has(Ingredient.LOSE_MAJORITY)
                ? 5
                : isFirst && plan.has(Ingredient.REMOVE_ABSENT)
                        ? 4
                        : stage.anyOf(isFirst ? List.of(3, 3, 3, 4, 4, 5) : List.of(1, 2, 3, 3, 3));
        int spares = plan.has(Ingredient.JOIN) || stage.oneIn(4) ? 1 : 0;
        if (plan.has(Ingredient.AUTO_JOIN)) {
            spares = isFirst ? 2 : 1;
        }
        lowestCopies =
                founders == 5 && !plan.has(Ingredient.LOSE_MAJORITY) && stage.oneIn(4) ? 5 : stage.oneIn(10) ? 1 : 3;
        settings = new Settings(stage, lowestCopies);
        int zones = 0;
        if (isFirst && plan.has(Ingredient.ZONE_LOSS)) {
            SimulatedRandom random = stage.random.fork("zones");
            zones = 2 + random.nextInt(2);
            founders = 5;
            settings.keys.put("max.optional.hint.bytes", Integer.toString(500 * random.nextInt(3)));
            // Under this limit, nodes save the counts of even a few hints for their next start.
            settings.keys.put("max.hint.bytes", "16MB");
        }
        List<SimulatedNode> machines = stage.world.addZonedRing(name, founders, spares, zones);
        if (plan.has(Ingredient.AUTO_JOIN)) {
            settings.keys.put("join.settle.seconds", Integer.toString(stage.anyOf(List.of(1, 2, 5))));
            settings.automatic.addAll(machines.subList(0, founders));
        }
        rig = SimulatedRing.of(founders)
                .in(stage.world, name)
                .wiring(settings::wiring)
                .seams(seams.under(settings).under(dns).under(addresses))
                .upkeep(settings.upkeep())
                .bootOn(machines);
        nodes = rig.nodes();
    }

    List<SimulatedNode> machines() {
        return nodes.stream().map(SimulatedAnnulus::node).toList();
    }

    /** The nodes that have a ring. */
    Stream<SimulatedAnnulus> serving() {
        return nodes.stream().filter(SimulatedAnnulus::serves);
    }

    /** A node at which the operator types commands: one with the latest ring. */
    Optional<SimulatedAnnulus> desk() {
        long epoch = present().mapToLong(node -> ringOf(node).epoch()).max().orElse(0);
        return stage.oneOf(present().filter(node -> ringOf(node).epoch() == epoch));
    }

    Stream<SimulatedAnnulus> present() {
        return serving().filter(node -> absent.filter(node::equals).isEmpty());
    }

    Optional<Ring> ring() {
        return present().map(Region::ringOf).max(Comparator.comparingLong(Ring::epoch));
    }

    SimulatedAnnulus node(NodeId id) {
        return nodes.stream().filter(node -> idOf(node).equals(id)).findFirst().orElseThrow();
    }

    boolean reports(String kind) {
        return present()
                .flatMap(node -> node.annulus().orElseThrow().diagnose().stream())
                .anyMatch(problem -> problem.kind().equals(kind));
    }

    /** A disposable node that was removed returns by itself, so what it has acknowledged must last. */
    boolean isDisposable() {
        return settings.keys.containsKey(Redeploys.SETTING);
    }

    boolean isAt(int featureLevel) {
        return ring().filter(ring -> ring.featureLevel() >= featureLevel).isPresent();
    }

    /** @param keys those whose data may be other than before */
    void newEra(Excuse cause, Predicate<Key> keys) {
        era++;
        doubted.clear();
        stage.upsets.add(cause, this, keys);
    }

    /** Runs something after which the data of some keys may be other than before. */
    void change(Excuse cause, Predicate<Key> keys, Runnable action) {
        newEra(cause, keys);
        isChanging = true;
        action.run();
        isChanging = false;
        newEra(cause, keys);
    }

    /** Whether every key has three replicas with all their data, so that the loss of one node loses no write of a majority. */
    boolean bearsLoss() {
        return lowestCopies >= 3
                && isRepaired()
                && ring().filter(ring -> ring.owningMembers() >= 3).isPresent();
    }

    /** A new N. Fewer than three replicas are chosen only while all of them have their data. */
    int chooseCopies() {
        int copies = stage.anyOf(isRepaired() && writtenOff.isEmpty() ? List.of(1, 2, 3, 3, 4, 5) : List.of(3, 4, 5));
        lowestCopies = Math.min(lowestCopies, copies);
        return copies;
    }

    /** Whether three owners are left without one of them, whatever is under way. */
    boolean canSpareOwner() {
        return ring().filter(ring -> Movement.of(ring).isEmpty() && ring.owningMembers() > 3)
                .isPresent();
    }

    /** Whether nothing remains of the last loss. A rollback takes a moment to be detected. */
    boolean isRepaired() {
        boolean isRepaired = losses == 0
                || stage.world.nanos() - lossNanos > 3_000_000_000L
                        && writtenOff.isEmpty()
                        && ring().filter(ring -> Movement.of(ring).isEmpty()
                                        && ring.members().stream().allMatch(this::isSound))
                                .isPresent();
        if (isRepaired) {
            unrepaired.clear();
        }
        return isRepaired;
    }

    void lose(String node) {
        lose(node, key -> true);
    }

    void lose(String node, Predicate<Key> keys) {
        doubted.clear();
        unrepaired.add(node);
        losses++;
        lastLost = node;
        lossNanos = stage.world.nanos();
        stage.ledger.loseNode(this, node, keys);
    }

    boolean isSound(RingMember member) {
        return node(member.node())
                .annulus()
                .filter(annulus -> annulus.ring().standing() == RingState.Standing.OWNER || member.weight() == 0)
                .filter(annulus -> annulus.diagnose().stream()
                        .map(Problem::kind)
                        .noneMatch(Set.of("doubt", Problem.CORRUPTION)::contains))
                .isPresent();
    }

    static Ring ringOf(SimulatedAnnulus node) {
        return node.annulus().orElseThrow().ring().ring().orElseThrow();
    }

    static NodeId idOf(SimulatedAnnulus node) {
        return node.node().settings().node();
    }

    /** The generation of a keyspace as a node knows it, or -1 if the node does not serve. */
    static long generation(SimulatedAnnulus node, Space space) {
        return node.serves()
                ? Generation.of(AgreedValues.of(ringOf(node)), space.keyspace).epoch()
                : -1;
    }

    @Override
    public String toString() {
        return name;
    }
}
