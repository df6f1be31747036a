package io.annulus.jcache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.simulator.SimulatedNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.Duration;
import javax.cache.expiry.TouchedExpiryPolicy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random operations with a loader and a writer on one database, under kills and partitions, and those of {@link MixedProviders}.
 * {@code annulus.jcache.seeds} sets the number of seeds, and {@code annulus.seed} the first.
 */
class CacheModelTest {
    private static final List<String> KEYS = List.of("a", "b", "c", "d");

    private final Map<String, String> rows = new HashMap<>();
    private final Map<Integer, Cache<String, String>> caches = new HashMap<>();
    private final int[] incarnations = new int[3];

    /** The keys that each node changed in the database after a stall that may have outlasted its hold. */
    private final List<Set<String>> late = List.of(new HashSet<>(), new HashSet<>(), new HashSet<>());

    /** Those whose node was then killed, so that only the end of the doubt corrects them. */
    private final Set<String> unreported = new HashSet<>();

    private final ThreadLocal<Long> operationStart = new ThreadLocal<>();
    private final Set<String> written = new HashSet<>();
    private CacheRing ring;
    private Random random;
    private int values;
    private boolean hasFaults;

    /** Stalls are likelier before the fault, so that it meets one. */
    private boolean isCut;

    static LongStream seeds() {
        long first = Long.getLong("annulus.seed", 1);
        return LongStream.range(first, first + Integer.getInteger("annulus.jcache.seeds", 5));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void atRestTheCacheHasTheValueOfTheDatabaseOrNothing(long seed) {
        ring = new CacheRing(seed);
        random = new Random(new SplittableRandom(seed).nextLong());
        KEYS.forEach(key -> rows.put(key, "first"));
        int rounds = seed % 10 == 0 ? 5 : 2;
        for (int round = 0; round < rounds; round++) {
            hasFaults = round > 0;
            runRound();
            requireAgreement();
            if (!unreported.isEmpty()) {
                ring.host.skip(Guard.HOLD_MILLIS + Guard.DOUBT_MILLIS);
                unreported.clear();
                requireAgreement();
            }
        }
        Cache<String, String> cache = ring.cache(0, new Database(rows, (key, effect) -> effect.run()).configuration());
        KEYS.forEach(key -> assertEquals(rows.get(key), cache.get(key), key));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noReadMissesAnEvictionWhileTheCacheIsDestroyedTruncatedAndMoved(long seed) {
        ring = new CacheRing(seed);
        random = new Random(new SplittableRandom(seed).nextLong());

        int hits = IntStream.range(0, 2)
                .map(round -> new MixedProviders(ring, random, "rows" + round).run())
                .sum();

        assertTrue(hits > 0, "no hit was checked");
    }

    private void runRound() {
        late.forEach(Set::clear);
        List<CompletableFuture<Void>> callers = new ArrayList<>();
        for (int caller = 0; caller < 6; caller++) {
            Cache<String, String> cache = caches.computeIfAbsent(caller % 3, this::open);
            callers.add(ring.host.start(() -> IntStream.range(0, 3).forEach(any -> attempt(cache))));
        }
        if (hasFaults) {
            injectFaults();
        }
        callers.forEach(CompletableFuture::join);
        ring.awaitAllUp();
        // A repair that began during the fault may take the keyspace's timeout to fail.
        ring.host.pass(hasFaults ? 6_000 : 0);
    }

    private void injectFaults() {
        int victim = random.nextInt(3);
        isCut = false;
        ring.host.pass(random.nextInt(200));
        isCut = true;
        int fault = random.nextInt(5);
        switch (fault) {
            case 0 -> kill(victim);
            case 1 -> ring.world.network().cut(ring.node(victim), ring.node((victim + 1) % 3));
            default -> ring.world.network().isolate(ring.node(victim));
        }
        ring.host.pass(random.nextBoolean() ? random.nextInt(3_000) : 10_000 + random.nextInt(6_000));
        if (fault == 2) {
            kill(random.nextBoolean() ? victim : random.nextInt(3));
        }
        ring.world.network().heal();
        ring.world.nodes().stream().filter(node -> !node.isRunning()).forEach(SimulatedNode::restart);
    }

    private void kill(int node) {
        ring.kill(node);
        incarnations[node]++;
        caches.remove(node);
        unreported.addAll(late.get(node));
    }

    /** A statement that a killed node has sent still reaches the database. */
    private Cache<String, String> open(int node) {
        int incarnation = incarnations[node];
        MutableConfiguration<String, String> configuration = new Database(rows, (key, effect) -> {
                    if (incarnations[node] != incarnation || hasFaults && random.nextInt(20) == 0) {
                        throw new IllegalStateException("The database is not reached.");
                    }
                    stall();
                    String before = rows.get(key);
                    effect.run();
                    if (!Objects.equals(before, rows.get(key))) {
                        assertTrue(
                                !rows.containsKey(key) || written.add(key + rows.get(key)),
                                "the writer was called twice");
                        if (ring.host.millis() - operationStart.get() >= Guard.HOLD_MILLIS) {
                            (incarnations[node] == incarnation ? late.get(node) : unreported).add(key);
                        }
                    }
                    stall();
                })
                .configuration();
        if (ring.world.seed() % 4 == 0) {
            configuration.setExpiryPolicyFactory(TouchedExpiryPolicy.factoryOf(Duration.ONE_MINUTE));
        }
        return ring.cache(node, configuration);
    }

    private void stall() {
        ring.host.pass(hasFaults && random.nextInt(isCut ? 40 : 8) == 0 ? 12_000 : random.nextInt(20));
    }

    private void attempt(Cache<String, String> cache) {
        operationStart.set(ring.host.millis());
        try {
            operate(cache, anyKey(), "v" + values++);
        } catch (CacheException e) {
            if (!hasFaults) {
                throw e;
            }
        }
    }

    private void operate(Cache<String, String> cache, String key, String value) {
        Set<String> some = new LinkedHashSet<>(List.of(key, anyKey()));
        switch (random.nextInt(14)) {
            case 0, 1 -> cache.put(key, value);
            case 2 -> cache.putIfAbsent(key, value);
            case 3 -> cache.getAndReplace(key, value);
            case 4 -> cache.replace(key, rows.getOrDefault(key, ""), value);
            case 5 -> cache.remove(key);
            case 6 -> cache.putAll(some.stream().collect(Collectors.toMap(each -> each, each -> value)));
            case 7 -> cache.removeAll(some);
            case 8 -> cache.getAll(some);
            case 9 ->
                cache.invoke(key, (entry, none) -> {
                    assertTrue(written.add(value), "the processor was called twice");
                    entry.setValue(entry.getValue() + value);
                    return null;
                });
            case 10 ->
                List.<Runnable>of(cache::clear, cache::clear, cache::removeAll)
                        .get(random.nextInt(3))
                        .run();
            default -> cache.get(key);
        }
    }

    private String anyKey() {
        return KEYS.get(random.nextInt(KEYS.size()));
    }

    private void requireAgreement() {
        ring.cache(random.nextInt(3)).getAll(new TreeSet<>(KEYS)).forEach((key, value) -> {
            if (!unreported.contains(key)) {
                assertEquals(rows.get(key), value, "key " + key);
            }
        });
    }
}
