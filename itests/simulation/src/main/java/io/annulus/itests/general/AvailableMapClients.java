package io.annulus.itests.general;

import io.annulus.api.AnnulusException;
import io.annulus.api.feed.Subscription;
import io.annulus.api.map.Maps;
import io.annulus.api.map.SharedMap;
import io.annulus.internal.task.Blocking;
import io.annulus.spi.ring.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Clients of an available map, on any node. One key of a pair is overwritten by one call at a time, and must end with the last value. All
 * clients add to the other at once, and it must end with each addition.
 */
final class AvailableMapClients implements Workload {

    private static final String ABSENT = "absent";
    private static final int CALLS_PER_PAIR = 12;
    private static final Duration LISTEN = Duration.ofSeconds(1);

    private final class Pair {
        final Region region;
        final String overwritten = "last" + pairs.size();
        final String added = "sum" + pairs.size();
        final long startTick = stage.tick();
        final long startNanos = stage.world.nanos();

        /** The last acknowledged value, and those of unknown outcome. */
        final Set<String> lastValues = new TreeSet<>();

        final Set<String> owed = new TreeSet<>();
        String lastAcknowledged = ABSENT;
        Optional<String> fault = Optional.of("no final read succeeds");
        boolean isOverwriting;

        /** A ring below feature level 5 refuses the map, so nothing is written. */
        boolean wasOpened;

        int calls;

        Pair(Region region) {
            this.region = region;
        }
    }

    private final Stage stage;
    private final Callers callers;
    private final List<Pair> pairs = new ArrayList<>();

    /** Every value whose write was not refused. */
    private final Set<String> written = new TreeSet<>(Set.of(ABSENT));

    private int values;

    AvailableMapClients(Stage stage) {
        this.stage = stage;
        callers = new Callers(stage);
    }

    @Override
    public void step() {
        if (pairs.isEmpty() || pairs.get(pairs.size() - 1).calls++ > CALLS_PER_PAIR) {
            pairs.add(new Pair(stage.anyOf(stage.regions)));
        }
        Pair pair = pairs.get(pairs.size() - 1);
        int choice = stage.random.nextInt(10);
        begin(pair, map -> {
            if (choice < 4) {
                add(map, pair);
            } else if (choice < 7 && !pair.isOverwriting) {
                overwrite(map, pair);
            } else if (choice == 7) {
                listen(map);
            } else {
                Blocking.await(map.getAsync(stage.oneIn(2) ? pair.added : pair.overwritten))
                        .ifPresent(this::judgeOrigin);
            }
        });
    }

    private void begin(Pair pair, Consumer<SharedMap<String, String>> caller) {
        stage.oneOf(pair.region.serving())
                .ifPresent(node -> callers.beginWithMaps(node, maps -> {
                    SharedMap<String, String> map = open(maps);
                    pair.wasOpened = true;
                    caller.accept(map);
                }));
    }

    private static SharedMap<String, String> open(Maps maps) {
        return maps.available("writable", String.class, String.class, options -> options.withMerge(Union::of));
    }

    private void overwrite(SharedMap<String, String> map, Pair pair) {
        String value = stage.oneIn(4) ? ABSENT : newValue();
        boolean isNew = pair.lastValues.add(value);
        pair.isOverwriting = true;
        try {
            write(value, () -> {
                if (stage.oneIn(2)) {
                    Blocking.await(
                            value.equals(ABSENT)
                                    ? map.removeAsync(pair.overwritten)
                                    : map.putAsync(pair.overwritten, value));
                } else {
                    Optional.ofNullable(
                                    value.equals(ABSENT)
                                            ? map.remove(pair.overwritten)
                                            : map.put(pair.overwritten, value))
                            .ifPresent(this::judgeOrigin);
                }
            });
            pair.lastValues.removeIf(same -> isNew && same.equals(value));
            pair.lastAcknowledged = value;
        } finally {
            pair.isOverwriting = false;
        }
    }

    private void add(SharedMap<String, String> map, Pair pair) {
        String value = newValue();
        write(
                value,
                () -> Blocking.await(map.mergeAsync(pair.added, value, (old, own) -> {
                    if (Union.parts(old).anyMatch(own::equals)) {
                        stage.violation("miscounted", "an available map applied the merge of " + own + " twice");
                    }
                    return Union.of(old, own);
                })));
        pair.owed.add(value);
    }

    private void write(String value, Runnable call) {
        try {
            call.run();
            stage.met.add(Ingredient.MAPS);
            stage.note("an available map took " + value);
        } catch (AnnulusException e) {
            if (e.effect() == AnnulusException.Effect.NOT_APPLIED && !value.equals(ABSENT)) {
                written.remove(value);
            }
            throw e;
        }
    }

    private void listen(SharedMap<String, String> map) {
        try (Subscription subscription = map.listen((key, value) -> value.ifPresent(this::judgeOrigin))) {
            Coroutine.pause(LISTEN);
            stage.note("a listener of an available map ends: "
                    + subscription.ended().toCompletableFuture().isDone());
        }
    }

    private String newValue() {
        String value = "m" + ++values;
        written.add(value);
        return value;
    }

    private void judgeOrigin(String value) {
        Union.parts(value)
                .filter(part -> !written.contains(part))
                .forEach(part ->
                        stage.violation("origin", "an available map shows " + part + ", whose write was refused"));
    }

    /** A write that one node took alone reaches the others in the end, so a wrong result is read again. */
    @Override
    public List<String> missing() {
        List<Pair> open = pairs.stream()
                .filter(pair -> pair.wasOpened || pair.region.isAt(FeatureLevel.FIFTH))
                .filter(pair -> pair.fault.isPresent() && excuseOf(pair).isEmpty())
                .toList();
        for (Region region : stage.regions) {
            List<Pair> own = open.stream().filter(pair -> pair.region == region).toList();
            own.stream().findFirst().ifPresent(first -> begin(first, map -> own.forEach(pair -> judgeEnd(map, pair))));
        }
        return open.stream().map(pair -> "lost: " + pair.fault.orElse("")).toList();
    }

    private void judgeEnd(SharedMap<String, String> map, Pair pair) {
        String last = map.getOrDefault(pair.overwritten, ABSENT);
        Set<String> sum = Union.parts(map.getOrDefault(pair.added, ABSENT)).collect(Collectors.toSet());
        judgeOrigin(last);
        sum.forEach(this::judgeOrigin);
        boolean isRight =
                (last.equals(pair.lastAcknowledged) || pair.lastValues.contains(last)) && sum.containsAll(pair.owed);
        pair.fault = Optional.of(pair.overwritten + " = " + last + " after " + pair.lastAcknowledged + ", and "
                        + pair.added + " = " + sum + " after " + pair.owed)
                .filter(any -> !isRight);
    }

    private Optional<Excuse> excuseOf(Pair pair) {
        return stage.upsets
                .anySince(pair.startTick, pair.region)
                .or(() -> Excuse.WRONG_CLOCK.when(stage.clocks
                        .of(stage.world.nodes(), pair.startNanos - Ledger.CLOCK_NANOS, stage.world.nanos())
                        .isWrong()));
    }

    @Override
    public void finish() {
        callers.killAll();
        pairs.forEach(pair -> stage.checks.isOwed(excuseOf(pair)));
    }
}
