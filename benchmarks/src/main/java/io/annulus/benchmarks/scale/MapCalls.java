package io.annulus.benchmarks.scale;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.Keyspace;
import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.process.LocalCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Compares a map's get and put with the blocking calls of its keyspace, on three nodes in one JVM. The first pass warms up. */
public final class MapCalls {
    private static final int KEYS = 2_000;
    private static final int ROUNDS = 15;
    private static final long WINDOW_NANOS = 200_000_000;

    private record Pair(String name, Consumer<String> ofMap, Consumer<String> ofKeyspace) {}

    private record Round(double mapRate, double keyspaceRate) {
        double ratio() {
            return keyspaceRate / mapRate;
        }
    }

    private final ExecutorService pool;
    private final int threads;
    private final String value;

    private MapCalls(ExecutorService pool, int threads, int valueBytes) {
        this.pool = pool;
        this.threads = threads;
        this.value = "x".repeat(valueBytes);
    }

    /** @param arguments the number of calling threads, and the size of a value */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        int threads = Integer.parseInt(arguments[0]);
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try (LocalCluster nodes = LocalCluster.temporary(3).withClusterKey().start()) {
            AnnulusNode node = nodes.embedded(0);
            MapCalls calls = new MapCalls(pool, threads, Integer.parseInt(arguments[1]));
            List<Pair> pairs = new ArrayList<>();
            pairs.addAll(
                    calls.pairsOf("available", node.maps().available("available", String.class, String.class), node));
            pairs.addAll(calls.pairsOf(
                    "consistent", node.maps().consistent("consistent", String.class, String.class), node));
            for (Pair pair : pairs) {
                calls.medianRound(pair);
            }
            for (Pair pair : pairs) {
                calls.print(pair);
            }
        } finally {
            pool.shutdown();
        }
    }

    private List<Pair> pairsOf(String name, Map<String, String> map, AnnulusNode node) {
        Keyspace keyspace = node.keyspace(name);
        return List.of(
                new Pair(
                        name + " put",
                        key -> map.put(key, value),
                        key -> keyspace.put(key.getBytes(UTF_8), value.getBytes(UTF_8))
                                .toCompletableFuture()
                                .join()),
                new Pair(
                        name + " get",
                        map::get,
                        key -> keyspace.get(key.getBytes(UTF_8))
                                .toCompletableFuture()
                                .join()));
    }

    private void print(Pair pair) throws InterruptedException, ExecutionException {
        Round median = medianRound(pair);
        ScaleRow.print(
                "A map's " + pair.name() + ", " + threads + " threads, " + value.length() + " bytes",
                "at most 1.2 times the time of its keyspace's",
                median.ratio() <= 1.2,
                "%.2f (%,.0f against %,.0f a second)",
                median.ratio(),
                median.mapRate(),
                median.keyspaceRate());
    }

    /** The two take short turns. */
    private Round medianRound(Pair pair) throws InterruptedException, ExecutionException {
        List<Round> rounds = new ArrayList<>();
        while (rounds.size() < ROUNDS) {
            double first = rate(pair.ofKeyspace());
            double own = (rate(pair.ofMap()) + rate(pair.ofMap())) / 2;
            rounds.add(new Round(own, (first + rate(pair.ofKeyspace())) / 2));
        }
        rounds.sort(Comparator.comparingDouble(Round::ratio));
        return rounds.get(ROUNDS / 2);
    }

    private double rate(Consumer<String> call) throws InterruptedException, ExecutionException {
        long start = System.nanoTime();
        Callable<Long> caller = () -> {
            long calls = 0;
            for (; System.nanoTime() - start < WINDOW_NANOS; calls++) {
                call.accept("key" + ThreadLocalRandom.current().nextInt(KEYS));
            }
            return calls;
        };
        long calls = 0;
        for (Future<Long> done : pool.invokeAll(
                IntStream.range(0, threads).mapToObj(any -> caller).toList())) {
            calls += done.get();
        }
        return calls * 1e9 / (System.nanoTime() - start);
    }
}
