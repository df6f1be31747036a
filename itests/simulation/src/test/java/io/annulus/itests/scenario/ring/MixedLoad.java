package io.annulus.itests.scenario.ring;

import static io.annulus.rig.sim.TestData.bytes;
import static io.annulus.rig.sim.TestData.texts;

import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.feed.FeedCursor;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** Clients of one node that run every kind of operation in all three modes, and note what fails or returns a wrong result. */
final class MixedLoad {

    static final Configuration KEYSPACES = KeyspaceValues.withKeyspaces(
                    Configuration.EMPTY,
                    List.of(
                            KeyspaceSettings.of("causal", KeyspaceMode.CAUSAL, 3),
                            KeyspaceSettings.of("lww", KeyspaceMode.LAST_WRITE_WINS, 3),
                            KeyspaceSettings.ofLinearizable("lin", 3)))
            .with("annulus.keyspace-lww/feed", "true");

    private static final int KEYS = 8;

    private final SimulatedWorld world;
    private final SimulatedAnnulus node;
    private final List<String> failures = new ArrayList<>();
    private int running;
    private int completed;
    private boolean isStopping;

    MixedLoad(SimulatedAnnulus node) {
        this.world = node.node().world();
        this.node = node;
        for (String name : List.of("causal", "lww", "lin")) {
            Keyspace keyspace = keyspace(name);
            repeat(name + " put and get", 2, i -> putAndGet(keyspace, i));
            repeat(name + " update", 10, i -> keyspace.update(key("update", i), values -> Optional.of(bytes("v" + i))));
            repeat(name + " iteration", 100, i -> keyspace.iterate(Cursor.start(), ReadOptions.quorum()));
        }
        repeat("atomic read", 5, i -> keyspace("causal").get(key("put", i), ReadOptions.atomic()));
        repeat("counter", 2, this::count);
        repeat("set", 5, i -> keyspace("causal").set(key("set", i)).add(bytes("e" + i % 20)));
        repeat("conditional write", 5, this::compareAndSet);
        repeat("feed", 10, i -> keyspace("lww").changes(FeedCursor.now()));
    }

    static boolean serves(SimulatedAnnulus node) {
        return node.serves()
                && node.keyspace("causal").isPresent()
                && node.keyspace("lww").isPresent()
                && node.keyspace("lin").isPresent();
    }

    /** Starts no more operations, and returns whether all have ended. */
    boolean stop() {
        isStopping = true;
        return running == 0;
    }

    List<String> failures() {
        return failures;
    }

    int completed() {
        return completed;
    }

    private CompletionStage<?> putAndGet(Keyspace keyspace, int i) {
        byte[] key = key("put", i);
        return keyspace.get(key)
                .thenCompose(read ->
                        keyspace.put(key, bytes("v" + i), WriteOptions.quorum().withContext(read.context())))
                .thenCompose(written -> keyspace.get(key))
                .thenAccept(read -> expect(List.of("v" + i), texts(read.values())));
    }

    private CompletionStage<?> count(int i) {
        return keyspace("causal")
                .counter(key("counter", i))
                .increment(1)
                .thenCompose(
                        written -> keyspace("causal").counter(key("counter", i)).get())
                .thenAccept(count -> expect(i / KEYS + 1L, count));
    }

    private CompletionStage<?> compareAndSet(int i) {
        Expected before = i < KEYS ? Expected.absent() : Expected.value(bytes("v" + (i - KEYS)));
        return keyspace("lin")
                .compareAndSet(key("cas", i), before, bytes("v" + i))
                .thenAccept(result -> expect(true, result.applied()));
    }

    private static void expect(Object expected, Object found) {
        if (!expected.equals(found)) {
            throw new IllegalStateException("expected " + expected + " but found " + found);
        }
    }

    private void repeat(String what, int pauseMillis, IntFunction<CompletionStage<?>> operation) {
        running++;
        next(what, Duration.ofMillis(pauseMillis), operation, 0);
    }

    private void next(String what, Duration pause, IntFunction<CompletionStage<?>> operation, int i) {
        if (isStopping) {
            running--;
            return;
        }
        operation.apply(i).whenComplete((result, failure) -> {
            if (failure == null) {
                completed++;
                world.after(pause, () -> next(what, pause, operation, i + 1));
            } else {
                running--;
                failures.add(what + " at " + world.nanos() / 1_000_000 + " ms: " + failure);
            }
        });
    }

    private Keyspace keyspace(String name) {
        return node.keyspace(name).orElseThrow();
    }

    private byte[] key(String kind, int i) {
        return bytes(node.node() + kind + i % KEYS);
    }
}
