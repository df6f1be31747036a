package io.annulus.itests.simulation;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.api.WriteOptions;
import io.annulus.api.type.Counter;
import io.annulus.simulator.Fault;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Clients that write, replace, delete and count in all regions through the public API, and what may be found in the end because of that. Every
 * value is unique. Used on the thread of the world.
 */
final class RegionClients {
    /** Nobody reads these keys before the end, so no read repair writes them in another region. The name goes on with the writer's region. */
    static final String UNREAD = "unread-";

    private static final WriteOptions WRITE =
            WriteOptions.quorum().withSloppy(false).withTimeoutMillis(800);
    private static final ReadOptions READ = ReadOptions.quorum().withTimeoutMillis(800);
    private static final int HOT_KEYS = 3;

    /** Each increment of a counter has a digit of its own to the base 4, so the sum shows how often it was applied. */
    private static final int DIGITS = 30;

    private record Key(String keyspace, String name) {
        byte[] bytes() {
            return name.getBytes(StandardCharsets.UTF_8);
        }
    }

    private final RegionWorld linked;
    private final List<Key> keys = new ArrayList<>();
    private final List<Key> deletable = new ArrayList<>();
    private final Map<String, Key> acknowledged = new TreeMap<>();
    private final Set<String> mayBeReplaced = new HashSet<>();
    private final Set<String> replaced = new HashSet<>();
    private final Set<Integer> counted = new HashSet<>();
    private final List<String> failures = new ArrayList<>();
    private int values;
    private int increments;

    RegionClients(RegionWorld linked) {
        this.linked = linked;
        IntStream.range(0, HOT_KEYS).forEach(i -> List.of(RegionWorld.CAUSAL, RegionWorld.LATEST)
                .forEach(keyspace -> keys.add(new Key(keyspace, "hot" + i))));
    }

    void start() {
        repeat(500, region -> putOnce(region, "once"));
        repeat(1_500, region -> putOnce(region, UNREAD + region.name() + "-"));
        repeat(800, this::deleteOne);
        repeat(700, region -> replace(region, keys.get(linked.random.nextInt(2 * HOT_KEYS))));
        repeat(1_000, this::increment);
    }

    int writes() {
        return acknowledged.size() + counted.size();
    }

    /** Reads everything from all owners in all regions. */
    List<String> check() {
        List<String> violations = new ArrayList<>(failures);
        for (Key key : keys) {
            List<Optional<Set<String>>> found = linked.regions.stream()
                    .map(region -> linked.await(owner(region, key.keyspace()).get(key.bytes(), ReadOptions.all()))
                            .map(RegionClients::valuesOf))
                    .toList();
            if (found.contains(Optional.<Set<String>>empty())
                    || Set.copyOf(found).size() > 1) {
                violations.add("diverged: " + key + " has " + found);
            }
            found.stream()
                    .flatMap(Optional::stream)
                    .flatMap(Set::stream)
                    .filter(replaced::contains)
                    .forEach(value -> violations.add("resurrected: " + value + " of " + key));
            acknowledged.forEach((value, of) -> {
                if (of.equals(key)
                        && !mayBeReplaced.contains(value)
                        && found.stream().flatMap(Optional::stream).anyMatch(held -> !held.contains(value))) {
                    violations.add("lost: " + value + " of " + key + ", which has " + found);
                }
            });
        }
        IntStream.range(0, (increments + DIGITS - 1) / DIGITS).forEach(counter -> checkCounter(counter, violations));
        return violations;
    }

    private void checkCounter(int counter, List<String> violations) {
        List<Long> sums = linked.regions.stream()
                .map(region -> linked.await(counter(owner(region, RegionWorld.CAUSAL), counter)
                                .with(ReadOptions.all(), WRITE)
                                .get())
                        .orElse(-1L))
                .toList();
        boolean isExact = IntStream.range(0, DIGITS).allMatch(digit -> {
            long times = sums.get(0) >> 2 * digit & 3;
            return times == 1 || times == 0 && !counted.contains(counter * DIGITS + digit);
        });
        if (!isExact || Set.copyOf(sums).size() > 1) {
            violations.add("miscounted: counter " + counter + " is "
                    + sums.stream().map(sum -> Long.toString(sum, 4)).toList());
        }
    }

    private CompletionStage<?> putOnce(RegionWorld.Region region, String prefix) {
        String value = "v" + ++values;
        Key key = new Key(linked.random.nextInt(3) == 0 ? RegionWorld.LATEST : RegionWorld.CAUSAL, prefix + values);
        keys.add(key);
        WriteOptions level = linked.random.nextInt(5) == 0
                ? WriteOptions.acks(1).withSloppy(false).withTimeoutMillis(800)
                : WRITE;
        return on(region, key, keyspace -> keyspace.put(key.bytes(), value.getBytes(StandardCharsets.UTF_8), level))
                .thenRun(() -> {
                    acknowledged.put(value, key);
                    if (!prefix.startsWith(UNREAD)) {
                        deletable.add(key);
                    }
                });
    }

    private CompletionStage<?> deleteOne(RegionWorld.Region region) {
        return deletable.isEmpty()
                ? CompletableFuture.completedFuture(region)
                : supersede(region, deletable.remove(linked.random.nextInt(deletable.size())), Optional.empty());
    }

    private CompletionStage<?> replace(RegionWorld.Region region, Key key) {
        return supersede(region, key, Optional.of("v" + ++values).filter(any -> linked.random.nextInt(4) > 0));
    }

    /** With last-write-wins, a write replaces what it has not seen too, and with a wrong clock it may not replace what it has seen. */
    private CompletionStage<?> supersede(RegionWorld.Region region, Key key, Optional<String> value) {
        boolean isCausal = key.keyspace().equals(RegionWorld.CAUSAL);
        boolean isOrdered = isCausal || !linked.faults.faults().contains(Fault.CLOCK_JUMP);
        return on(region, key, keyspace -> keyspace.get(key.bytes(), READ).thenCompose(seen -> {
            if (value.isEmpty() && seen.values().isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            mayBeReplaced.addAll(valuesOf(seen));
            WriteOptions options = isCausal ? WRITE.withContext(seen.context()) : WRITE;
            return value.map(text -> keyspace.put(key.bytes(), text.getBytes(StandardCharsets.UTF_8), options))
                    .orElseGet(() -> keyspace.delete(key.bytes(), options))
                    .thenRun(() -> {
                        replaced.addAll(isOrdered ? valuesOf(seen) : Set.of());
                        value.filter(any -> isCausal).ifPresent(text -> acknowledged.put(text, key));
                    });
        }));
    }

    private CompletionStage<?> increment(RegionWorld.Region region) {
        int number = increments++;
        return on(region, new Key(RegionWorld.CAUSAL, ""), keyspace -> counter(keyspace, number / DIGITS)
                        .with(READ, WRITE)
                        .increment(1L << 2 * (number % DIGITS)))
                .thenRun(() -> counted.add(number));
    }

    /** Failures are expected. An operation on a node that crashes never completes, so the steps do not wait for each other. */
    private void repeat(int mostPauseMillis, Function<RegionWorld.Region, CompletionStage<?>> step) {
        linked.world.after(Duration.ofMillis(1 + linked.random.nextInt(mostPauseMillis)), () -> {
            if (!linked.isQuiet()) {
                step.apply(linked.regions.get(linked.random.nextInt(linked.regions.size())))
                        .whenComplete((result, failure) -> {
                            if (failure != null
                                    && !(failure instanceof AnnulusException)
                                    && !(failure.getCause() instanceof AnnulusException)) {
                                failures.add("failed: " + failure);
                            }
                        });
                repeat(mostPauseMillis, step);
            }
        });
    }

    private <T> CompletionStage<T> on(
            RegionWorld.Region region, Key key, Function<Keyspace, CompletionStage<T>> operation) {
        List<String> names = region.cluster().names();
        return region.cluster()
                .keyspace(names.get(linked.random.nextInt(names.size())), key.keyspace())
                .map(operation)
                .orElseGet(() ->
                        CompletableFuture.failedFuture(new StoreClosedException("The node is down.", Receipt.none(0))));
    }

    private static Keyspace owner(RegionWorld.Region region, String keyspace) {
        return region.cluster().anyOwner().keyspace(keyspace).orElseThrow();
    }

    private static Counter counter(Keyspace keyspace, int number) {
        return new Counter(keyspace, ("counter" + number).getBytes(StandardCharsets.UTF_8));
    }

    private static Set<String> valuesOf(ReadResult result) {
        return result.values().stream()
                .map(value -> new String(value, StandardCharsets.UTF_8))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
