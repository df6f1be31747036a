package io.annulus.itests.general;

import io.annulus.api.AnnulusException;
import io.annulus.itests.simulation.IssuedDots;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.replication.TombstoneConfig;
import io.annulus.simulator.Fault;
import io.annulus.simulator.SimulatedRandom;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.storage.testkit.LsmStore;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedLinks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The world of one run: its regions, its log and what has been found so far. */
final class Stage {

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration LOOK = Duration.ofMillis(250);
    private static final List<String> NAMES = List.of("east", "west", "north");

    /** Longer than any request of a run, as the eleven minutes of production are. */
    private static final long QUIET_MILLIS = 8_000;

    final Plan plan;
    final SimulatedWorld world;
    final SimulatedRandom random;
    final SimulatedLinks links;
    final Ledger ledger = new Ledger(this);
    final Ranks ranks = new Ranks(this);
    final Expiries expiries = new Expiries(this);
    final Checks checks = new Checks();
    final Upsets upsets = new Upsets(this);
    final ClockErrors clocks;
    final List<Region> regions = new ArrayList<>();
    final List<Space> spaces;
    final TombstoneConfig tombstones;

    /** The ingredients that had an effect. Being drawn is not enough. */
    final Set<Ingredient> met = EnumSet.noneOf(Ingredient.class);

    /** The kinds of fault that have struck. */
    final Set<Fault> struck = EnumSet.noneOf(Fault.class);

    /** The number of storms and sick disks that have not ended. */
    int runningFaults;

    /** Is told of each call that the store has failed. */
    Consumer<Call> onFailedCall = call -> {};

    final List<Weather.Interruption> interruptions = new ArrayList<>();

    private final Set<String> violations = new LinkedHashSet<>();
    private final Consumer<String> log;
    private long ticks;

    Stage(Plan plan, Seams seams, Consumer<String> log) {
        this.plan = plan;
        this.log = log;
        world = new SimulatedWorld(plan.seed());
        clocks = new ClockErrors(world);
        random = world.random().fork("general");
        links = new SimulatedLinks(world, Duration.ofMillis(random.between(10, 200)));
        spaces = Stream.of(Space.values())
                .filter(space -> plan.has(space.ingredient))
                .toList();
        tombstones = plan.has(Ingredient.PURGE) ? anyPeriods() : TombstoneConfig.defaults();
        if (plan.has(Ingredient.LSM)) {
            world.storeIn(LsmStore::withDrawnFlushAge);
        } else {
            StoreKind.MAP.useIn(world);
        }
        Seams all = new IssuedDots(seams.dotsReserved())
                .under(links)
                .under(clocks)
                .under(new RetirementWatch(met))
                .under(seams);
        int count = plan.has(Ingredient.REGIONS)
                ? 2 + random.nextInt(4) / 3
                : 1 + (plan.has(Ingredient.IMPORT) && oneIn(3) ? 1 : 0);
        NAMES.subList(0, count).forEach(name -> regions.add(new Region(this, name, all)));
        // Each ring has a cluster key of its own, so it does not hear another ring's node at an address that it knows.
        regions.forEach(region -> regions.stream()
                .takeWhile(other -> other != region)
                .forEach(other -> world.network().partition(region.machines(), other.machines())));
    }

    /** The periods of purge, scaled down in their usual proportions. */
    TombstoneConfig anyPeriods() {
        long keep = random.between(16, 24) * 1_000;
        return new TombstoneConfig(keep, QUIET_MILLIS, keep / 2);
    }

    /** A number that orders all calls and replies. */
    long tick() {
        return ++ticks;
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    <T> Optional<T> oneOf(Stream<T> choices) {
        return Optional.of(choices.toList()).filter(all -> !all.isEmpty()).map(this::anyOf);
    }

    /** A region, and those to which links may carry its data. */
    List<Region> reachOf(Region region) {
        return plan.has(Ingredient.REGIONS) ? regions : List.of(region);
    }

    void note(String text) {
        log.accept(world.nanos() / 1_000_000 + " ms " + text);
    }

    /** @param checker names the guarantee that is broken */
    void violation(String checker, String text) {
        if (violations.add(checker + ": " + text)) {
            note("VIOLATION " + checker + ": " + text);
        }
    }

    List<String> violations() {
        return List.copyOf(violations);
    }

    void pause(long leastMillis, long mostMillis) {
        world.runFor(Duration.ofMillis(random.between(leastMillis, mostMillis)));
    }

    /** Runs the world until a condition holds that is too expensive to check after each event. */
    boolean poll(BooleanSupplier condition, Duration limit) {
        for (long end = world.nanos() + limit.toNanos(); !condition.getAsBoolean(); world.runFor(LOOK)) {
            if (world.nanos() >= end) {
                return false;
            }
        }
        return true;
    }

    /** Runs the world until a command has ended. Empty after a refusal or a failure, and if its node has crashed. */
    <T> Optional<T> command(String what, Supplier<CompletionStage<T>> command) {
        CompletableFuture<T> future = new CompletableFuture<T>();
        try {
            command.get().whenComplete((result, failure) -> {
                if (failure == null) {
                    future.complete(result);
                } else {
                    refused(what, Call.causeOf(failure));
                    future.cancel(false);
                }
            });
        } catch (AnnulusException e) {
            refused(what, e);
            return Optional.empty();
        }
        world.runUntil(future::isDone, PATIENCE);
        if (!future.isDone() || future.isCancelled()) {
            return Optional.empty();
        }
        note(what);
        return Optional.of(future.join());
    }

    private void refused(String what, Throwable cause) {
        note(what + " failed: " + cause);
        if (!(cause instanceof AnnulusException
                || cause instanceof IllegalStateException
                || cause instanceof IllegalArgumentException)) {
            violation("errors", what + " failed with " + cause);
        }
    }
}
