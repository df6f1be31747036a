package io.annulus.itests.figures;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.rig.sim.TestData;
import io.annulus.simulator.SimulatedRandom;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Whether siblings are just the values that nobody has replaced. In each round some of many writers read one key and overwrite what they
 * have read a moment later, while others do the same.
 */
final class SiblingFigures implements Measurement {

    private static final int WRITERS = 50;
    private static final int ROUNDS = 10_000;
    private static final int ROUND_MILLIS = 10;
    private static final byte[] KEY = "shared".getBytes(StandardCharsets.UTF_8);
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private SimulatedRing store;
    private SimulatedRandom random;
    private final Set<String> alive = new HashSet<>();
    private final Set<String> replaced = new HashSet<>();
    private Throwable failure;
    private int number;
    private int open;

    @Override
    public String name() {
        return "siblings";
    }

    @Override
    public List<Figure> measure(long seed, int runs) {
        store = MeasuredRings.small(seed, 3).start();
        random = store.world.random().fork("writers");
        int wrong = 0;
        int most = 0;
        for (int round = 0; round < ROUNDS; round++) {
            open = 1 + random.nextInt(WRITERS);
            for (int writer = open; writer > 0; writer--) {
                store.world.after(Duration.ofMillis(random.nextInt(ROUND_MILLIS)), this::readAndOverwrite);
            }
            await(() -> open == 0);
            alive.removeAll(replaced);
            replaced.clear();
            Set<String> siblings = siblings();
            wrong += siblings.equals(alive) ? 0 : 1;
            most = Math.max(most, siblings.size());
        }
        return List.of(new Figure(
                "rounds, out of " + ROUNDS + " with up to " + WRITERS
                        + " concurrent writers, after which a key's siblings differ from the values that"
                        + " were not replaced",
                "0",
                wrong + "; at most " + most + " siblings",
                wrong == 0));
    }

    private void readAndOverwrite() {
        String value = "value-" + ++number;
        keyspace().get(KEY).whenComplete((seen, cause) -> {
            if (isDone(cause)) {
                store.world.after(Duration.ofMillis(random.nextInt(ROUND_MILLIS)), () -> overwrite(value, seen));
            }
        });
    }

    private void overwrite(String value, ReadResult seen) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        keyspace().put(KEY, bytes, WriteOptions.replacing(seen.context())).whenComplete((result, cause) -> {
            if (isDone(cause)) {
                alive.add(value);
                replaced.addAll(texts(seen));
                open--;
            }
        });
    }

    private boolean isDone(Throwable cause) {
        failure = cause == null ? failure : cause;
        return cause == null;
    }

    private Keyspace keyspace() {
        return store.keyspace(1 + random.nextInt(store.nodes().size()));
    }

    private Set<String> siblings() {
        return texts(store.await(keyspace().get(KEY)));
    }

    private static Set<String> texts(ReadResult seen) {
        return Set.copyOf(TestData.texts(seen.values()));
    }

    private void await(BooleanSupplier condition) {
        boolean met = store.world.runUntil(() -> failure != null || condition.getAsBoolean(), LIMIT);
        if (!met || failure != null) {
            throw new IllegalStateException(
                    "An operation failed on a healthy cluster (seed " + store.world.seed() + ").", failure);
        }
    }
}
