package io.annulus.itests.general;

import io.annulus.replication.TombstoneConfig;
import io.annulus.simulator.SimulatedRandom;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/** Takes steps that the manual allows, in an order that the seed draws, and in the end does what problems and runbooks ask for. */
final class Operator {

    private static final int MOST_LEAPS = 2;

    private final Stage stage;
    private final Clients clients;
    private final Linking linking;
    private final Weather weather;
    private final RingWork rings;
    private final NodeWork nodes;
    private final Backups backups;
    private final Transfers transfers;
    private final Generations generations;
    private final Decisions decisions;
    private final AutoJoins joins;
    private final InPlaceRestores inPlace;
    private final Clones clones;
    private final SimulatedRandom duringLeaps;
    private final Map<Ingredient, Procedure> procedures = new EnumMap<>(Ingredient.class);
    private int leaps;

    Operator(Stage stage, Clients clients, Linking linking, ScheduledBackups scheduled) {
        this.stage = stage;
        this.clients = clients;
        this.linking = linking;
        weather = new Weather(stage);
        if (stage.plan.has(Ingredient.FULL_LOAD)) {
            new FullLoad(stage).press();
        }
        rings = new RingWork(stage);
        nodes = new NodeWork(stage, rings);
        backups = new Backups(stage, nodes, new LeftOutNodes(stage, nodes, weather));
        transfers = new Transfers(stage, clients.registers, clients.leases, this::leap);
        generations = new Generations(stage);
        decisions = new Decisions(stage);
        joins = new AutoJoins(stage, nodes, rings, weather);
        inPlace = new InPlaceRestores(stage, clients, linking, nodes, weather, scheduled);
        clones = new Clones(stage, scheduled);
        duringLeaps = new SimulatedRandom(stage.plan.seed()).fork("leaps");
        procedures.put(Ingredient.GREATEST_TTL, new GreatestTtls(stage, clients, nodes, weather));
        procedures.put(Ingredient.WRONG_BOOT, new WrongBoots(stage, clients, nodes, this::leap));
        procedures.put(Ingredient.ROUND_TRIP, new RoundTrips(stage));
        procedures.put(Ingredient.CHORES, new Chores(stage));
        procedures.put(Ingredient.FILLING_DISKS, new FillingDisks(stage, clients, weather));
        procedures.put(Ingredient.KEYSPACE_AWAY, new KeyspaceAbsences(stage, clients, nodes, rings, weather));
        procedures.put(Ingredient.KEYSPACE_SET, new KeyspaceTuning(stage, clients, nodes, rings, weather));
        procedures.put(Ingredient.RECOVER, new Recoveries(stage, clients, nodes, rings, weather));
        procedures.put(Ingredient.PARTIAL_RESTORE, new PartialRestores(stage, clients, nodes, rings, weather));
    }

    void work() {
        List<Ingredient> actions = stage.plan.ofKind(Ingredient.Kind.ACTION);
        boolean restores = stage.plan.has(Ingredient.RESTORE_NODE) || stage.plan.has(Ingredient.RESTORE_RING);
        int steps = 2 + stage.random.nextInt(4) + actions.size();
        for (int step = 0; step < steps; step++) {
            Region region = stage.oneIn(2) ? stage.regions.get(0) : stage.anyOf(stage.regions);
            if (restores && (step == 1 || stage.oneIn(8))) {
                weather.leaveNodesAlone();
                stage.regions.forEach(backups::take);
            }
            weather.change();
            clients.wake();
            stage.pause(0, stage.oneIn(3) ? 200 : 2_000);
            stage.oneOf(actions.stream())
                    .filter(action -> perform(action, region))
                    .ifPresent(stage.met::add);
            if (stage.plan.has(Ingredient.BACKUPS)) {
                clones.mayStart(region, steps - step);
                inPlace.mayBegin(region, steps - step);
            }
            // Purges matter most while somebody misses them.
            boolean isApart = region.absent.isPresent() || linking.isDetached();
            if (stage.plan.has(Ingredient.PURGE) && leaps == 0 && step > 0 && stage.oneIn(isApart ? 2 : 5)) {
                clients.wake();
                leap();
            }
            if (stage.oneIn(5)) {
                weather.leaveNodesAlone();
                tend(region);
            }
        }
        if (stage.plan.has(Ingredient.GREATEST_TTL)
                && !stage.met.contains(Ingredient.GREATEST_TTL)
                && perform(Ingredient.GREATEST_TTL, stage.regions.get(0))) {
            stage.met.add(Ingredient.GREATEST_TTL);
        }
        if (stage.plan.has(Ingredient.FAIL_OVER) && !stage.met.contains(Ingredient.FAIL_OVER)) {
            prepareAndFailOver();
        }
        if (stage.plan.has(Ingredient.PURGE) && leaps == 0) {
            leap();
        }
        clients.wake();
        stage.pause(500, 2_000);
        transfers.repeatInterrupted(stage.regions.get(0));
        weather.end();
    }

    /** Brings everything back, and finishes what was begun. */
    void tidyUp() {
        for (Region region : stage.regions) {
            nodes.bringBack(region);
            nodes.restartFailed(region);
            procedures.values().forEach(procedure -> procedure.tidyUp(region));
            nodes.finishEdits(region);
        }
        clients.wake();
        stage.pause(0, 1_000);
    }

    /** One round of looking after all regions. Returns whether nothing was left to do. */
    boolean tendAll() {
        stage.regions.forEach(nodes::upgradeIfAdvised);
        stage.regions.forEach(nodes::rescue);
        return stage.regions.stream().map(this::tend).reduce(true, Boolean::logicalAnd) && linking.restore();
    }

    private boolean tend(Region region) {
        boolean isAtRest = rings.tend(region) & generations.createDropped(region) & joins.tend(region);
        for (Procedure procedure : procedures.values()) {
            isAtRest &= procedure.tend(region);
        }
        isAtRest &= inPlace.tend(region);
        decisions.take(region);
        return isAtRest;
    }

    /** Returns whether the action had an effect. */
    private boolean perform(Ingredient action, Region region) {
        // These two check that writes succeed, which an unfinished restore refuses.
        if ((action == Ingredient.ZONE_LOSS || action == Ingredient.FILLING_DISKS)
                && !stage.regions.stream().allMatch(inPlace::tend)) {
            return false;
        }
        if (!EnumSet.of(
                        Ingredient.LEAP,
                        Ingredient.JOIN,
                        Ingredient.TRUNCATE,
                        Ingredient.DROP_AND_CREATE,
                        Ingredient.IMPORT,
                        Ingredient.RELINK)
                .contains(action)) {
            weather.leaveNodesAlone();
        }
        return switch (action) {
            case LEAP -> leap();
            case ROLLING_RESTART -> nodes.restartAll(region);
            case EDIT_SETTING -> nodes.edit(region);
            case UPGRADE -> nodes.upgrade(region);
            case ALTER_COPIES -> rings.alter(region);
            case JOIN -> rings.join(region);
            case AUTO_JOIN -> joins.step(region);
            case LEAVE -> rings.leave(region);
            case ZONE_LOSS -> new ZoneLoss(stage, clients, nodes, weather).strike(stage.regions.get(0));
            case ABSENCE -> absence(region);
            case REMOVE_ABSENT -> (region.absent.isPresent() || nodes.absence(region)) && nodes.removeAbsent(region);
            case LOSE_MAJORITY -> nodes.loseMajority(region, clients);
            case RESTORE_NODE -> backups.restoreNode(region);
            case RESTORE_RING -> restore(region);
            case TRUNCATE -> generations.truncate(region, stage.anyOf(stage.spaces));
            case DROP_AND_CREATE -> drop(region, stage.anyOf(stage.spaces));
            case IMPORT -> transfers.step(region);
            case RELINK -> linking.step(region);
            case FAIL_OVER -> linking.failOver(clients.leases);
            default -> procedures.get(action).step(region);
        };
    }

    /** Often the absence lasts until both sides have noticed it, so that stand-ins take writes. */
    private boolean absence(Region region) {
        boolean hasEffect = nodes.absence(region);
        region.absent.filter(any -> stage.oneIn(2)).ifPresent(node -> {
            stage.pause(3_500, 5_000);
            clients.plain.burst(region, node.serves() ? node : stage.anyOf(region.nodes));
        });
        return hasEffect;
    }

    /** A failover needs upgraded regions and a linked copy, which random steps seldom bring about in that order. */
    private void prepareAndFailOver() {
        weather.calm();
        for (Region region : stage.regions) {
            if (stage.plan.has(Ingredient.UPGRADE) && nodes.upgrade(region)) {
                stage.met.add(Ingredient.UPGRADE);
            }
        }
        for (int attempt = 0; attempt < 2 && !stage.met.contains(Ingredient.FAIL_OVER); attempt++) {
            clients.wake();
            stage.pause(1_000, 2_000);
            if (linking.failOver(clients.leases)) {
                stage.met.add(Ingredient.FAIL_OVER);
            }
        }
    }

    private boolean drop(Region region, Space space) {
        return !nodes.hasWrongMode(region, space) && generations.drop(region, space);
    }

    private boolean restore(Region region) {
        boolean isRestored = backups.restoreAll(region);
        if (isRestored) {
            linking.readBack(region);
            if (stage.plan.has(Ingredient.LEASES) && stage.oneIn(2)) {
                // A restored ring grants no lease for about 25 s.
                stage.pause(25_000, 30_000);
            }
        }
        return isRestored;
    }

    /** A member goes missing and a job begins while tombstones wait for their purge. The job may end without that member. */
    private void disturbHousekeeping(TombstoneConfig periods) {
        Region region = stage.regions.get(0);
        if (stage.plan.has(Ingredient.ABSENCE) && region.absent.isEmpty() && perform(Ingredient.ABSENCE, region)) {
            stage.met.add(Ingredient.ABSENCE);
            clients.wake();
        }
        if (stage.plan.has(Ingredient.JOIN)) {
            stage.world.runFor(Duration.ofMillis(duringLeaps.between(0, periods.keepMillis())));
            if (rings.join(region)) {
                stage.met.add(Ingredient.JOIN);
            }
        }
    }

    /** Long enough for what was deleted before it to be purged, also beside an absent member. */
    private boolean leap() {
        if (leaps++ >= MOST_LEAPS) {
            return false;
        }
        if (!stage.oneIn(4)) {
            weather.calm();
        }
        TombstoneConfig periods = stage.tombstones;
        Duration length = Duration.ofMillis(
                periods.keepMillis() + stage.random.between(periods.quietMillis(), 4 * periods.quietMillis()));
        stage.note("OPERATOR waits for " + length);

        if (duringLeaps.nextInt(2) == 0) {
            disturbHousekeeping(periods);
        }
        stage.world.runFor(length);
        long purged = stage.regions.stream()
                .flatMap(Region::serving)
                .mapToLong(node -> node.annulus().orElseThrow().tombstones().forgotten())
                .sum();
        stage.note("the running nodes have purged " + purged + " tombstones");
        if (purged > 0) {
            stage.met.add(Ingredient.PURGE);
        }
        return true;
    }
}
