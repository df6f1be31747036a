package io.annulus.testkit;

import static io.annulus.testkit.Stages.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Guarantee;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Lease;
import io.annulus.api.LeaseHolder;
import io.annulus.api.Leases;
import io.annulus.api.LimitExceededException;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.feed.Subscription;
import io.annulus.api.map.Codec;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The typed map and the calls beneath it, on three whole nodes. */
class TypedMapTest {
    private static final byte[] KEY = {'k'};

    private final TestCluster cluster = TestCluster.start(
            3,
            List.of(
                    KeyspaceSettings.of("causal", KeyspaceMode.CAUSAL, 3),
                    KeyspaceSettings.of("latest", KeyspaceMode.LAST_WRITE_WINS, 3),
                    KeyspaceSettings.ofLinearizable("agreed", 3)),
            Long.getLong("annulus.seed", 1),
            NodeSetup.defaults()
                    .with("annulus.keyspace-brief/defaultTtlMillis", "1m")
                    .with("annulus.keyspace-close/maxVersionsBehind", "2")
                    .with("annulus.keyspace-agreed/feed", "true")
                    .with("annulus.keyspace-causal/feed", "true"));

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "latest", "agreed", "close"})
    void putOverwritesAndRemoveNeedsNoRead(String keyspace) {
        for (long i = 0; i < 100; i++) {
            map(keyspace, 1 + (int) i % 3).put("a", i);
        }
        assertEquals(Optional.of(99L), map(keyspace, 2).get("a"));
        assertEquals(Optional.of(100L), map(keyspace, 3).compute("a", value -> value.map(number -> number + 1)));

        map(keyspace, 1).remove("a");
        map(keyspace, 1).remove("never");
        assertEquals(Optional.empty(), map(keyspace, 2).get("a"));
    }

    @Test
    void siblingsAreResolvedAsTheCallerSays() {
        cluster.plantSiblings("causal", KEY, Codecs.LONG.encode(7L));
        cluster.advance(Duration.ofSeconds(1));
        cluster.plantSiblings("causal", KEY, Codecs.LONG.encode(2L));
        Function<Siblings<Long>, TypedMap<String, Long>> map =
                siblings -> TypedMap.of(cluster.keyspace("causal"), Codecs.STRING, Codecs.LONG, siblings);

        assertEquals(Optional.of(2L), map.apply(Siblings.newest()).get("k"));
        assertThrows(
                IllegalStateException.class, () -> map.apply(Siblings.error()).get("k"));
        assertEquals(
                Optional.of(8L),
                map.apply(Siblings.merge(Math::max)).compute("k", value -> value.map(number -> number + 1)));
        assertEquals(Optional.of(8L), map.apply(Siblings.error()).get("k"));
    }

    @Test
    void anOverwriteWithoutAQuorumStillWritesAndSaysSo() {
        assertEquals(Guarantee.OVERLAP, map("causal", 1).put("a", 1L).guarantee());
        cluster.isolate(1);
        cluster.advance(Duration.ofSeconds(30));

        Receipt receipt = map("causal", 1).with(WriteOptions.acks(1)).put("a", 2L);

        assertEquals(Guarantee.EVENTUAL, receipt.guarantee());
        cluster.heal();
        cluster.awaitAllUp();
        assertEquals(Optional.of(2L), map("causal", 2).with(ReadOptions.all()).get("a"));
    }

    @Test
    void conditionalWritesNeedALinearizableKeyspace() {
        TypedMap<String, Long> map = map("agreed", 1);

        assertEquals(Optional.empty(), map.putIfAbsent("a", 1L));
        assertEquals(Optional.of(1L), map.putIfAbsent("a", 2L));
        assertFalse(map.replace("a", 2L, 3L));
        assertTrue(map.replace("a", 1L, 3L));
        assertThrows(IllegalArgumentException.class, () -> map("causal", 1).putIfAbsent("a", 1L));
    }

    @Test
    void batchesAndIterationWorkWithANodeDown() {
        Map<String, Long> entries =
                LongStream.range(0, 3_000).boxed().collect(Collectors.toMap(i -> "key" + i, i -> i));
        cluster.crash(3);
        map("causal", 1).putAll(entries);

        Map<String, Long> iterated = new HashMap<>();
        map("causal", 2).forEach((key, value) -> iterated.merge(key, value, (one, again) -> -1L));

        assertEquals(entries, map("causal", 2).getAll(entries.keySet()));
        assertEquals(entries, iterated);
    }

    @Test
    void aBatchHasAnOutcomeForEachKeyAndLimits() {
        Keyspace keyspace = cluster.keyspace("latest");
        List<KeyResult<WriteResult>> results = await(keyspace.putAll(
                List.of(Map.entry(KEY, new byte[2 << 20]), Map.entry(new byte[1], KEY)), WriteOptions.defaults()));

        assertInstanceOf(LimitExceededException.class, results.get(0).failure().orElseThrow());
        assertTrue(results.get(1).result().isPresent());
        assertEquals(List.of(), await(keyspace.getAll(List.of(), ReadOptions.defaults())));
        assertThrows(IllegalArgumentException.class, () -> keyspace.getAll(List.of(KEY, KEY), ReadOptions.defaults()));
        assertThrows(
                IllegalArgumentException.class,
                () -> keyspace.getAll(Collections.nCopies(KeyResult.MOST_KEYS + 1, KEY), ReadOptions.defaults()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "latest", "agreed"})
    void aConditionalGetReturnsOnlyChanges(String name) {
        Keyspace keyspace = cluster.keyspace(name, 2);
        assertEquals(Optional.empty(), await(keyspace.getIfChanged(KEY, 0, ReadOptions.defaults())));
        map(name, 1).put("k", 1L);

        ReadResult first =
                await(keyspace.getIfChanged(KEY, 0, ReadOptions.defaults())).orElseThrow();

        assertEquals(1L, Codecs.LONG.decode(first.value().orElseThrow()));
        assertEquals(Optional.empty(), await(keyspace.getIfChanged(KEY, first.tag(), ReadOptions.defaults())));
        map(name, 1).remove("k");
        assertEquals(
                0,
                await(keyspace.getIfChanged(KEY, first.tag(), ReadOptions.defaults()))
                        .orElseThrow()
                        .tag());
    }

    @Test
    void aDefaultTtlExpiresValuesButNotCrdtsAndAWatchSeesIt() {
        List<Optional<Long>> seen = new ArrayList<>();
        map("brief", 1).put("a", 1L);
        map("brief", 1).with(WriteOptions.defaults().withTtlMillis(600_000)).put("b", 2L);
        await(cluster.keyspace("brief").counter(KEY).increment(3));
        Subscription watch = map("brief", 2).watch("a", seen::add);

        cluster.advance(Duration.ofSeconds(61));
        watch.close();
        map("brief", 1).put("a", 4L);
        cluster.advance(Duration.ofSeconds(1));

        assertEquals(List.of(Optional.of(1L), Optional.empty()), seen);
        assertEquals(Optional.of(2L), map("brief", 3).get("b"));
        assertInstanceOf(ReadResult.Found.class, await(cluster.keyspace("brief").get(KEY)));
    }

    @Test
    void aFollowerContinuesFromItsCursorAndSurvivesItsListener() {
        List<String> keys = new ArrayList<>();
        FeedCursor cursor =
                await(cluster.keyspace("causal").changes(FeedCursor.now())).next();
        map("causal", 1).put("a", 1L);

        cluster.keyspace("causal", 3).follow(FeedCursor.parse(cursor.toString()), (key, now) -> {
            keys.add(Codecs.STRING.decode(key) + now.values().size());
            throw new IllegalStateException("of the listener");
        });
        cluster.advance(Duration.ofSeconds(1));
        map("causal", 2).remove("a");
        cluster.advance(Duration.ofSeconds(1));

        assertEquals(List.of("a1", "a0"), keys);
        assertThrows(
                IllegalArgumentException.class, () -> cluster.keyspace("latest").changes(FeedCursor.now()));
        assertThrows(
                IllegalArgumentException.class,
                () -> FeedCursor.parse(Cursor.start().toString()));
    }

    @Test
    void aNodeHasALimitOfSubscriptions() {
        List<Subscription> all = IntStream.range(0, Subscription.MOST)
                .mapToObj(i -> map("latest", 1).watch("a", value -> {}))
                .toList();

        assertThrows(LimitExceededException.class, () -> map("latest", 1).watch("a", value -> {}));
        all.get(0).close();
        assertFalse(map("latest", 1)
                .watch("a", value -> {})
                .ended()
                .toCompletableFuture()
                .isDone());
    }

    @Test
    void withABoundOnVersionsAKeyTakesThatManyWritesWhileAnOwnerIsDown() {
        cluster.crash(3);
        cluster.awaitDown(3);
        map("close", 1).put("a", 1L);
        map("close", 2).put("a", 2L);

        UnavailableException refusal =
                assertThrows(UnavailableException.class, () -> map("close", 1).put("a", 3L));
        Receipt receipt = await(cluster.keyspace("close").get(KEY, ReadOptions.versionsBehind(2)))
                .receipt();

        assertTrue(refusal.getMessage().contains("maxVersionsBehind = 2"), refusal.getMessage());
        assertEquals(List.of(Guarantee.BOUNDED, 1), List.of(receipt.guarantee(), receipt.required()));
        assertEquals(
                2,
                await(cluster.keyspace("close").get(KEY, ReadOptions.versionsBehind(1)))
                        .receipt()
                        .required());
        assertThrows(
                LimitExceededException.class,
                () -> map("close", 1).with(WriteOptions.acks(1)).put("b", 1L));
        cluster.restart(3);
        cluster.awaitAllUp();
        map("close", 1).put("a", 4L);
        assertEquals(Optional.of(4L), map("close", 3).get("a"));
    }

    @Test
    void leasesAreListedUntilTheyAreReleased() {
        Leases leases = cluster.keyspace("agreed").leases();
        map("agreed", 1).put("lease/not one", 1L);
        Lease lease = await(leases.acquire("job", "me", Duration.ofMinutes(1), Duration.ZERO))
                .orElseThrow();

        long version = await(leases.list()).get(0).version();
        assertEquals(
                List.of(new LeaseHolder("job", "me", lease.token(), Duration.ofMinutes(1), version)),
                await(leases.list()));
        assertTrue(await(lease.renew()));
        assertTrue(await(leases.list()).get(0).version() > version);
        List<String> keys = new ArrayList<>();
        map("agreed", 1).forEach((key, value) -> keys.add(key));
        assertEquals(List.of("lease/not one"), keys);
        await(lease.release());
        assertEquals(List.of(), await(leases.list()));
    }

    @Test
    void aFeedHasAUsersKeyButNoLease() {
        Keyspace keyspace = cluster.keyspace("agreed");
        FeedCursor cursor = await(keyspace.changes(FeedCursor.now())).next();
        await(await(keyspace.leases().acquire("job", "me", Duration.ofMinutes(1), Duration.ZERO))
                .orElseThrow()
                .release());
        map("agreed", 1).put("lease/flat", 1L);
        cluster.advance(Duration.ofSeconds(1));

        assertEquals(
                List.of("lease/flat"),
                await(keyspace.changes(cursor)).items().stream()
                        .map(item -> new String(item.key(), StandardCharsets.UTF_8))
                        .toList());
    }

    @Test
    void codecsRunWithTheirOwnClassLoader() {
        ClassLoader own = new ClassLoader() {};
        Codec<ClassLoader> spy = new Codec<>() {
            @Override
            public byte[] encode(ClassLoader value) {
                return new byte[0];
            }

            @Override
            public ClassLoader decode(byte[] bytes) {
                return Thread.currentThread().getContextClassLoader();
            }

            @Override
            public ClassLoader classLoader() {
                return own;
            }
        };
        TypedMap<String, ClassLoader> map =
                TypedMap.of(cluster.keyspace("causal"), Codecs.STRING, spy, Siblings.error());
        map.put("a", own);

        assertEquals(Optional.of(own), map.get("a"));
    }

    private TypedMap<String, Long> map(String keyspace, int node) {
        return TypedMap.of(cluster.keyspace(keyspace, node), Codecs.STRING, Codecs.LONG, Siblings.error());
    }
}
