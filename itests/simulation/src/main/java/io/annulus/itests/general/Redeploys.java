package io.annulus.itests.general;

import io.annulus.api.admin.Problem;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.Topology;
import io.annulus.rig.sim.SimulatedDns;
import io.annulus.simulator.SimulatedLoop;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.metadata.Disposables;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Movement;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes the nodes of the first ring disposable, and replaces, kills and scales them during storms. It comes after the operator's other steps, which
 * expect a stopped node to stay a member. The ring must then heal without a command, unless a majority is destroyed.
 */
final class Redeploys {

    static final String SETTING = "disposable.members";

    private static final String GRACE = "disposable.grace.seconds";
    private static final Duration EARLY_STOP = Duration.ofSeconds(24);
    private static final Duration STOP = Duration.ofSeconds(40);

    private final Stage stage;
    private final Clients clients;
    private final BiPredicate<String, Supplier<List<String>>> reach;
    private final Region region;
    private final NodeWork nodes;
    private final Weather weather;

    private final GivenUpNodes givenUp;

    private int versions;
    private boolean hasRecovered;

    /** @param reach waits until no obstacle is left, or reports a violation */
    Redeploys(Stage stage, Clients clients, BiPredicate<String, Supplier<List<String>>> reach) {
        this.stage = stage;
        this.clients = clients;
        this.reach = reach;
        region = stage.regions.get(0);
        nodes = new NodeWork(stage, new RingWork(stage));
        weather = new Weather(stage);
        givenUp = new GivenUpNodes(stage, region);
    }

    void run() {
        nodes.upgrade(region);
        if (region.ring().isPresent()) {
            convert();
            givenUp.watch();
            List<Runnable> steps = new ArrayList<>(List.of(
                    this::step, stage.anyOf(List.<Runnable>of(this::failRollout, this::scaleToOne, this::crowd))));
            steps.add(stage.random.nextInt(3), stage.anyOf(List.<Runnable>of(this::loseMajority, this::loseAll)));
            steps.add(() -> add(keepsNames() ? 0 : 3 - members().size()));
            for (int i = 0; heal() && i < steps.size(); i++) {
                steps.get(i).run();
                stage.met.add(Ingredient.REDEPLOY);
            }
        }
        weather.end();
    }

    private void convert() {
        stage.note("OPERATOR makes the nodes of " + region + " disposable");
        region.settings.automatic.clear();
        region.settings.keys.put(SETTING, "3");
        region.settings.keys.put(GRACE, stage.anyOf(List.of("5", "12", "20")));
        region.dns.answer(
                asker -> instances().stream().map(SimulatedAnnulus::node).toList());
        if (stage.oneIn(2)) {
            region.dns.addIpv6();
        }
        for (SimulatedAnnulus node : instances()) {
            node.node().stop();
            node.node().moveTo(node.node().settings().endpoint(), List.of(SimulatedDns.SEED));
            nodes.start(region, node);
            stage.pause(500, 1_500);
        }
    }

    private List<SimulatedAnnulus> instances() {
        return region.nodes.stream().filter(node -> !node.node().isDead()).toList();
    }

    private List<SimulatedAnnulus> members() {
        return instances().stream()
                .filter(node -> node.node().settings().weight() > 0)
                .toList();
    }

    /** Links and partitions between regions know the machines by name. */
    private boolean keepsNames() {
        return stage.regions.size() > 1;
    }

    private void step() {
        clients.wake();
        stage.pause(0, 500);
        if (stage.oneIn(2)) {
            nextVersion();
        }
        List<SimulatedAnnulus> old = Stream.generate(() -> stage.anyOf(instances()))
                .limit(stage.oneIn(3) ? 2 : 1)
                .distinct()
                .toList();
        int missing = keepsNames()
                ? 0
                : Math.max(0, 2 + stage.random.nextInt(5) - instances().size() + old.size());
        int early = stage.random.nextInt(missing + 1);
        add(early);
        boolean kills = region.bearsLoss() && stage.oneIn(3);
        if (kills) {
            kill(old.subList(0, 1));
            discard(old.get(0));
        }
        List<SimulatedAnnulus> stopping = old.subList(kills ? 1 : 0, old.size());
        stage.note("OPERATOR stops " + stopping.stream().map(Region::idOf).toList());
        List<Stop> stops = stopping.stream().map(Redeploys::beginStop).toList();
        // The stops may hand all data to one member, whose disk is then the only copy.
        weather.sparesData = region.ring().stream()
                        .flatMap(ring -> ring.members().stream())
                        .filter(member -> member.weight() > 0 && !stopping.contains(region.node(member.node())))
                        .count()
                < 2;
        storm();
        weather.sparesData = false;
        stops.forEach(this::finish);
        add(missing - early);
    }

    /** The instances that start from now on have a further keyspace, in place of that of the version before. */
    private void nextVersion() {
        rollBack();
        region.settings.keys.put(modeOfVersion(++versions), stage.anyOf(stage.spaces).mode);
    }

    private void rollBack() {
        region.settings.keys.remove(modeOfVersion(versions));
    }

    private static String modeOfVersion(int version) {
        return "annulus.keyspace-version" + version + "/mode";
    }

    /** The first instance of a version stops soon after its start. No instance has its keyspace afterwards. */
    private void failRollout() {
        if (!keepsNames()) {
            nextVersion();
            SimulatedAnnulus failing = start(100);
            rollBack();
            stage.poll(failing::serves, STOP);
            stage.pause(0, stage.oneIn(2) ? 500 : 6_000);
            stage.note("OPERATOR rolls back, and stops " + failing.node());
            finish(beginStop(failing));
        }
        if (heal()) {
            step();
        }
    }

    private void crowd() {
        if (keepsNames()) {
            step();
            return;
        }
        List<SimulatedAnnulus> crowd =
                Stream.generate(() -> start(0)).limit(members().size() + 2L).toList();
        stage.poll(() -> crowd.stream().allMatch(SimulatedAnnulus::serves), STOP);
        new ClientCrowd(stage, region, nodes, crowd).run(members(), clients::wake);
    }

    /** The instance that stays is away for less than its grace time. A stop that ends early destroys its disk, handed over or not. */
    private void scaleToOne() {
        if (keepsNames() || !region.bearsLoss()) {
            step();
            return;
        }
        SimulatedAnnulus stays = stage.anyOf(members());
        int graceMillis = 1_000 * Integer.parseInt(region.settings.keys.get(GRACE));
        Duration away = Duration.ofMillis(graceMillis - 1_000L - stage.random.nextInt(graceMillis / 2));
        stage.note("OPERATOR scales to " + stays.node() + ", which is cut off for " + away);
        stage.world.after(away, stage.world.network().isolate(stays.node())::cancel);
        clients.wake();
        stage.pause(0, 500);
        List<Stop> stops = members().stream()
                .filter(node -> node != stays)
                .map(Redeploys::beginStop)
                .toList();
        if (stage.poll(() -> stops.stream().allMatch(stop -> stop.drained().isDone()), EARLY_STOP)) {
            stops.forEach(stop -> stop.node().node().die());
        } else {
            stops.forEach(this::finish);
        }
        if (heal() && members().size() == 1 && stage.oneIn(2)) {
            evict(members().get(0));
        }
        if (heal()) {
            add(3 - members().size());
        }
    }

    /** The successor starts after the stop has begun, and the disk is destroyed when it ends. */
    private void evict(SimulatedAnnulus last) {
        stage.pause(7_000, 9_000);
        stage.note("OPERATOR evicts " + last.node());
        Stop stop = beginStop(last);
        stage.pause(0, 8_000);
        start(100);
        clients.wake();
        if (stage.poll(stop.drained()::isDone, EARLY_STOP.minusSeconds(8))) {
            last.node().die();
        } else {
            finish(stop);
        }
    }

    private static Stop beginStop(SimulatedAnnulus node) {
        return new Stop(node, node.node().loop(), node.node().drain().toCompletableFuture());
    }

    private void storm() {
        weather.change();
        for (int i = 0; i < 2; i++) {
            stage.pause(1_000, 7_000);
            clients.wake();
        }
        weather.calm();
    }

    private void kill(List<SimulatedAnnulus> some) {
        stage.note("OPERATOR kills " + some.stream().map(Region::idOf).toList());
        some.forEach(node -> region.lose(node.node().toString()));
        some.forEach(node -> node.node().kill());
    }

    /** Two of five leave the voters their majority, but not every arc. */
    private void loseMajority() {
        clients.wake();
        stage.pause(3_000, 4_000);
        if (!region.bearsLoss()) {
            return;
        }
        Ring ring = region.ring().orElseThrow();
        List<SimulatedAnnulus> left = new ArrayList<>(instances());
        List<SimulatedAnnulus> lost = Stream.generate(() -> left.remove(stage.random.nextInt(left.size())))
                .limit(2 + stage.random.nextInt(left.size() - 2))
                .toList();
        // A leave that was interrupted may have taken the survivors out of the ring. That would lose all owners.
        if (ring.targetMembers().stream().noneMatch(member -> left.contains(region.node(member.node())))) {
            return;
        }
        kill(lost);
        stage.ledger.loseMajority(region);
        stage.ledger.release(
                region,
                fact -> fact.write().key.space() != Space.DECIDED && Recoveries.mayHaveMovedToLost(fact, region, ring));
        replace(lost);
        storm();
    }

    /** To the checkers, this restores a ring without data. At times a client passes the lost ring on. Links would need an operator. */
    private void loseAll() {
        if (keepsNames()) {
            loseMajority();
            return;
        }
        List<SimulatedAnnulus> lost = instances();
        Optional<SimulatedAnnulus> client = stage.oneIn(2) ? Optional.of(start(0)) : Optional.empty();
        clients.wake();
        stage.pause(1_000, 4_000);
        region.change(Excuse.RESTORE, key -> true, () -> {
            kill(lost);
            stage.ledger.release(Excuse.RESTORE, region, fact -> true);
            stage.ledger.writes().forEach(write -> write.generation = OptionalLong.empty());
            givenUp.expectNewRing();
            region.lineage++;
            replace(lost);
            storm();
            heal();
        });
        stage.note(region + " has started empty" + (client.isPresent() ? " beside a client" : ""));
        clients.wake();
        stage.pause(2_000, 4_000);
        client.ifPresentOrElse(
                node -> node.node().die(),
                () -> bringBack(
                        lost.stream().filter(node -> node.node().isDead()).toList()));
    }

    /** Instances of the lost ring start again on their disks, and must serve nothing. */
    private void bringBack(List<SimulatedAnnulus> old) {
        stage.note("OPERATOR starts " + old.stream().map(Region::idOf).toList() + " on the disks of the lost ring");
        for (SimulatedAnnulus node : old) {
            node.node().revive();
            nodes.start(region, node);
        }
        clients.wake();
        if (stage.poll(() -> old.stream().anyMatch(SimulatedAnnulus::serves), Duration.ofSeconds(10))) {
            stage.violation("one ring", "A member of the lost ring serves beside the ring that started empty.");
        }
        old.forEach(node -> node.node().die());
    }

    private void replace(List<SimulatedAnnulus> lost) {
        int size = keepsNames() ? 0 : Math.max(3, members().size());
        lost.forEach(this::discard);
        add(size - members().size());
    }

    private record Stop(SimulatedAnnulus node, SimulatedLoop life, CompletableFuture<Void> drained) {}

    /** A node that has handed over is destroyed, and no loss is excused. Any other starts again on its disk, or counts as killed. */
    private void finish(Stop stop) {
        SimulatedAnnulus node = stop.node();
        stage.poll(() -> stop.drained().isDone() || !stop.life().isRunning(), STOP);
        if (!stop.life().isRunning()) {
            return;
        }
        Ring ring = node.annulus().orElseThrow().ring().ring().orElseThrow();
        boolean hasLeft = !new Disposables(AgreedValues.of(ring))
                .include(node.node().storage().identity().storeId());
        stage.note(node.node() + (hasLeft ? " has left" : " has not left"));
        boolean isLost = !hasLeft && region.bearsLoss() && stage.oneIn(2);
        if (isLost) {
            kill(List.of(node));
        } else {
            node.node().kill();
        }
        if (hasLeft || isLost) {
            discard(node);
        } else {
            nodes.start(region, node);
        }
    }

    private void discard(SimulatedAnnulus node) {
        if (keepsNames() || stage.oneIn(4)) {
            // Its change log goes, which explains a gap in a feed but no lost write.
            region.losses++;
            node.node().wipe();
            nodes.start(region, node);
        } else {
            node.node().die();
        }
    }

    private void add(int count) {
        for (int i = 0; i < count; i++) {
            start(100);
        }
    }

    private SimulatedAnnulus start(int weight) {
        region.rig.add(weight, Stream.of(SimulatedDns.SEED));
        SimulatedAnnulus node = region.nodes.get(region.nodes.size() - 1);
        stage.note("OPERATOR starts " + node.node());
        // The rig knows only the upkeep from before the operator's edits.
        node.node().kill();
        nodes.start(region, node);
        return node;
    }

    private boolean heal() {
        stage.regions.forEach(nodes::restartFailed);
        return reach.test("the disposable members to heal", () -> {
            nodes.rescue(region);
            new Decisions(stage).take(region);
            if (region.reports(Problem.VOTERS) || region.reports("disposable")) {
                recover();
            }
            members().stream().filter(this::isGivenUp).forEach(this::startEmpty);
            return members().stream()
                    .filter(node -> !isSettled(node))
                    .map(node -> node.node() + " "
                            + node.annulus()
                                    .map(annulus -> annulus.ring().explanation() + annulus.diagnose())
                                    .orElse("is down"))
                    .toList();
        });
    }

    /** A fault may have put an old copy of its directory back, before a recovery gave that directory up. */
    private boolean isGivenUp(SimulatedAnnulus node) {
        return node.annulus()
                .map(annulus -> annulus.ring().explanation())
                .filter(why -> why.startsWith("kv:recover gave up this data directory")
                        || hasRecovered
                                && why.startsWith(
                                        "The cluster started empty or was recovered without this data directory"))
                .isPresent();
    }

    /** As its problem and the manual ask. */
    private void startEmpty(SimulatedAnnulus node) {
        stage.note("OPERATOR starts " + node.node() + " on an empty directory");
        node.node().kill();
        region.losses++;
        node.node().wipe();
        nodes.start(region, node);
    }

    private boolean isSettled(SimulatedAnnulus node) {
        if (!node.serves()) {
            return false;
        }
        Ring ring = Region.ringOf(node);
        return node.annulus().orElseThrow().ring().standing() == RingState.Standing.OWNER
                && Movement.of(ring).isEmpty()
                && ring.owningMembers() == members().size()
                && ring.members().stream()
                        .allMatch(member -> new Disposables(AgreedValues.of(ring)).include(member.storeId()));
    }

    /** Only for members whose data is really gone. */
    private void recover() {
        for (SimulatedAnnulus node : region.present().toList()) {
            Topology topology = node.topology().orElseThrow();
            stage.command("OPERATOR plans a recovery at " + node.node(), topology::planRecovery)
                    .filter(plan -> Stream.concat(
                                    Region.ringOf(node).members().stream(),
                                    Region.ringOf(node).targetMembers().stream())
                            .filter(member -> plan.changes().contains(new RingChange.Remove(member.node())))
                            .allMatch(this::isDestroyed))
                    .ifPresent(plan -> region.change(Excuse.ACCEPTED_LOSS, key -> key.space() == Space.DECIDED, () -> {
                        stage.ledger.loseMajority(region);
                        stage.ledger.release(region, fact -> fact.write().key.space() == Space.DECIDED);
                        hasRecovered = true;
                        stage.command("OPERATOR recovers " + region, () -> topology.recover(plan));
                    }));
        }
    }

    private boolean isDestroyed(RingMember member) {
        SimulatedNode node = region.node(member.node()).node();
        return node.isDead() || node.storage().identity().storeId() != member.storeId();
    }
}
