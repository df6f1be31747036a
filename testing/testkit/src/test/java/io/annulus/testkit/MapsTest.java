package io.annulus.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.feed.Subscription;
import io.annulus.api.map.Codec;
import io.annulus.api.map.ConsistentMap;
import io.annulus.api.map.MapListener;
import io.annulus.api.map.Maps;
import io.annulus.api.map.SharedMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;

class MapsTest {
    record Cart(Set<String> items) {
        static Cart of(String... items) {
            return new Cart(Set.of(items));
        }

        Cart union(Cart other) {
            return new Cart(
                    Stream.concat(items.stream(), other.items.stream()).collect(Collectors.toCollection(TreeSet::new)));
        }
    }

    static final class Counter {
        private int count;
    }

    @RegisterExtension
    final AnnulusExtension annulus = AnnulusExtension.cluster(3);

    @Test
    void aMapThatOneNodeOpensExistsOnAll(TestCluster cluster, Maps maps) {
        maps.consistent("stock", String.class, Long.class).put("tea", 12L);
        cluster.crash(1);

        assertEquals(Map.of("tea", 12L), stock(cluster, 2));
    }

    @Test
    void aRepeatedCallNeedsNoOtherNode(TestCluster cluster) {
        carts(cluster, 1).put("ada", Cart.of("tea"));
        cluster.isolate(3);
        Duration before = cluster.time();

        carts(cluster, 3);

        assertEquals(before, cluster.time());
    }

    @Test
    void aNewMapWaitsForAMajorityAndThenSaysWhatIsMissing(TestCluster cluster) {
        cluster.isolate(1);
        assertMessage(
                "'stock' could not be created", assertThrows(UnavailableException.class, () -> stock(cluster, 1)));

        cluster.after(Duration.ofSeconds(10), cluster::heal);
        assertTrue(stock(cluster, 1).isEmpty());
    }

    @Test
    void otherTypesCodecsCopiesAndGuaranteesAreRefused(TestCluster cluster) {
        stock(cluster, 1);
        Maps maps = cluster.maps(2);
        Codec<Long> own = Codec.of(value -> new byte[] {value.byteValue()}, bytes -> (long) bytes[0]);

        assertRefused(
                "java.lang.String -> java.lang.Long, not", () -> maps.consistent("stock", String.class, Cart.class));
        assertRefused(
                "(own codec)", () -> maps.consistent("stock", String.class, Long.class, it -> it.withValueCodec(own)));
        assertRefused(
                "3 copies, not 2", () -> maps.consistent("stock", String.class, Long.class, it -> it.withCopies(2)));
        assertRefused("exists as consistent", () -> maps.available("stock", String.class, Long.class));
        assertRefused("mode causal", () -> maps.consistent("default", String.class, Long.class));
        assertRefused("'my map' is invalid", () -> maps.consistent("my map", String.class, Long.class));
        assertRefused(
                "no conflicts", () -> maps.consistent("new", String.class, Long.class, it -> it.withMerge(Long::max)));
        assertRefused(
                "TTL of PT0S", () -> maps.consistent("new", String.class, Long.class, it -> it.withTtl(Duration.ZERO)));
    }

    @Test
    void aRenamedClassOpensItsMapUnderItsFormerName(Maps maps) {
        maps.available("carts", String.class, Cart.class, it -> it.withTypeNames("text", "old.Basket"))
                .put("ada", Cart.of());

        assertRefused("old.Basket", () -> maps.available("carts", String.class, Cart.class));
    }

    @Test
    void aDroppedMapMayReturnWithOtherTypesWhichItsOldUsersAreRefused(TestCluster cluster, Maps maps) {
        Map<String, Long> old = stock(cluster, 2);
        old.put("tea", 1L);
        cluster.dropKeyspace("stock");
        assertMessage("was dropped", assertThrows(UnavailableException.class, () -> old.get("tea")));

        assertTrue(maps.consistent("stock", String.class, String.class).isEmpty());

        assertRefused("has the types", () -> old.put("tea", 2L));
    }

    @Test
    void aKeyspaceBecomesAMapOnlyIfItsEntriesFit(TestCluster cluster, Maps maps) {
        cluster.createKeyspace(KeyspaceSettings.ofLinearizable("stock", 3));
        Stages.await(cluster.keyspace("stock").put("tea".getBytes(UTF_8), "12".getBytes(UTF_8)));

        assertRefused("that is no " + Cart.class.getName(), () -> maps.consistent("stock", String.class, Cart.class));
        assertEquals(12L, stock(cluster, 1).get("tea"));
        assertRefused("has the types", () -> maps.consistent("stock", String.class, String.class));
    }

    @Test
    void aMergeCountsOnceThroughAnOutageLongerThanTheTimeout(TestCluster cluster) {
        ConsistentMap<String, Long> stock = stock(cluster, 1);
        long merges = 0;
        for (int micros = 0; micros < 8_000; micros += 400) {
            cluster.after(Duration.ofNanos(1_000L * micros), () -> cluster.isolate(1));
            cluster.after(Duration.ofSeconds(7), cluster::heal);

            assertEquals(++merges, stock.merge("tea", 1L, Long::sum));

            cluster.advance(Duration.ofSeconds(8));
            cluster.awaitAllUp();
        }
        assertEquals(merges, stock(cluster, 2).get("tea"));
    }

    @Test
    void aHotKeyCountsEveryMergeWhileAnOwnerFails(TestCluster cluster) {
        stock(cluster, 1);
        cluster.after(Duration.ofMillis(50), () -> cluster.crash(3));

        IntStream.range(0, 200)
                .mapToObj(i -> stock(cluster, 1 + i % 2).mergeAsync("tea", 1L, Long::sum))
                .toList()
                .forEach(Stages::await);

        assertEquals(200L, stock(cluster, 1).get("tea"));
    }

    @Test
    void aConsistentMapRefusesWithoutAMajority(TestCluster cluster) {
        Map<String, Long> stock = stock(cluster, 1);
        cluster.isolate(1);

        assertThrows(UnavailableException.class, () -> stock.put("tea", 1L));
    }

    @Test
    void aConditionThatFailsAndAFunctionThatThrowsWriteNothing(TestCluster cluster) {
        ConsistentMap<String, Long> stock = stock(cluster, 1);
        stock.put("tea", 1L, Duration.ofMinutes(1));
        UnavailableException own = new UnavailableException("of another call", Receipt.none(0));

        assertEquals(1L, stock.putIfAbsent("tea", 2L));
        assertFalse(stock.replace("tea", 5L, 6L));
        assertSame(
                own,
                assertThrows(
                        UnavailableException.class,
                        () -> stock.compute("tea", (key, value) -> {
                            throw own;
                        })));

        assertEquals(1L, stock.get("tea"));
        cluster.advance(Duration.ofSeconds(61));
        assertNull(stock.get("tea"));
    }

    @Test
    void aClassWithoutEqualsIsComparedByItsFields(Maps maps) {
        ConsistentMap<String, Counter> counters = maps.consistent("counters", String.class, Counter.class);
        counters.put("visits", new Counter());
        Counter next = new Counter();
        next.count = 1;

        assertTrue(counters.replace("visits", new Counter(), next));
        assertFalse(counters.remove("visits", new Counter()));
        assertTrue(counters.containsValue(next));
    }

    @Test
    void aPutReplacesTheExpiryAndAnUpdateKeepsIt(TestCluster cluster) {
        for (SharedMap<String, Long> map : List.of(
                stock(cluster, 1),
                cluster.maps().available("views", String.class, Long.class, it -> it.withMerge(Long::max)))) {
            map.put("put", 1L, Duration.ofSeconds(10));
            map.put("merged", 1L, Duration.ofSeconds(10));
            Stages.await(map.putAsync("async", 1L, Duration.ofSeconds(10)));
            map.put("put", 2L);
            map.merge("merged", 1L, Long::sum);

            cluster.advance(Duration.ofSeconds(11));

            assertEquals(Map.of("put", 2L), map);
        }
    }

    @Test
    void theTtlOfAMapCountsFromEachWrite(TestCluster cluster, Maps maps) {
        Map<String, Long> hits =
                maps.consistent("hits", String.class, Long.class, it -> it.withTtl(Duration.ofSeconds(10)));
        hits.putAll(Map.of("early", 1L, "late", 1L));
        cluster.advance(Duration.ofSeconds(6));
        hits.merge("late", 1L, Long::sum);

        cluster.advance(Duration.ofSeconds(6));

        assertEquals(Map.of("late", 2L), hits);
    }

    @Test
    void anAvailableMapWorksOnALoneNodeAndTheLaterPutWins(TestCluster cluster) {
        Map<String, Cart> alone = carts(cluster, 1);
        alone.put("ada", Cart.of("tea"));
        alone.put("bob", Cart.of("tea"));
        cluster.isolate(1);

        assertEquals(Cart.of("tea"), alone.put("ada", Cart.of("milk")));
        assertEquals(Cart.of("milk"), alone.get("ada"));
        alone.remove("bob");
        carts(cluster, 2).put("ada", Cart.of("jam"));
        cluster.heal();
        cluster.advance(Duration.ofSeconds(30));

        assertEquals(Map.of("ada", Cart.of("jam")), carts(cluster, 3));
    }

    @Test
    void anAvailableMapRepeatsAWriteOfUnknownOutcome(TestCluster cluster) {
        SharedMap<String, Cart> carts = carts(cluster, 1);
        cluster.isolate(1);

        Stages.await(carts.putAsync("ada", Cart.of("tea")));
        cluster.heal();
        cluster.advance(Duration.ofSeconds(30));

        assertEquals(Cart.of("tea"), carts(cluster, 2).get("ada"));
    }

    @Test
    void updatesOnBothSidesOfAPartitionAreMerged(TestCluster cluster) {
        carts(cluster, 1).put("ada", Cart.of("tea"));
        cluster.isolate(1);
        cluster.advance(Duration.ofSeconds(10));

        carts(cluster, 1).merge("ada", Cart.of("milk"), Cart::union);
        carts(cluster, 2).merge("ada", Cart.of("jam"), Cart::union);
        cluster.heal();
        cluster.advance(Duration.ofSeconds(30));

        assertEquals(Cart.of("tea", "milk", "jam"), carts(cluster, 3).get("ada"));
    }

    @Test
    void anAvailableMapRefusesWhatItCannotPromise(Maps maps) {
        Map<String, Long> map = maps.available("views", String.class, Long.class);

        for (Executable call : List.<Executable>of(
                () -> map.putIfAbsent("a", 1L),
                () -> map.replace("a", 1L),
                () -> map.replace("a", 1L, 2L),
                () -> map.remove("a", 1L),
                () -> map.merge("a", 1L, Long::sum),
                () -> map.compute("a", (key, value) -> 1L),
                () -> map.computeIfAbsent("a", key -> 1L),
                () -> map.computeIfPresent("a", (key, value) -> 1L),
                () -> map.replaceAll((key, value) -> 1L))) {
            assertMessage("Maps.consistent", assertThrows(UnsupportedOperationException.class, call));
        }
    }

    @Test
    void aRetryDoesNotUndoALaterWrite(TestCluster cluster) {
        ConsistentMap<String, Long> stock = stock(cluster, 1);
        cluster.failNext(Fault.WRITE_OVERLOADED);

        CompletableFuture<Void> first = stock.putAsync("tea", 1L).toCompletableFuture();
        stock.putAsync("tea", 2L);

        assertEquals(2L, stock.put("tea", 3L));
        assertTrue(first.isDone());
        assertEquals(Optional.of(3L), Stages.await(stock.getAsync("tea")));
    }

    @Test
    void aValueThatIsNoneOfTheMapCanBeReplaced(TestCluster cluster, Keyspace keyspace) {
        Map<String, Long> map = cluster.maps().available("default", String.class, Long.class);
        Stages.await(keyspace.put("tea".getBytes(UTF_8), "many".getBytes(UTF_8)));

        assertRefused("'default' has a value that is no java.lang.Long", () -> map.get("tea"));
        assertRefused("a value under key 'tea' that is no java.lang.Long", map::toString);
        assertMessage("was applied", assertThrows(IllegalStateException.class, () -> map.put("tea", 1L)));
        assertEquals(1L, map.get("tea"));
    }

    @Test
    void largeMapsAreFilledCountedAndClearedWithoutTouchingOthers(TestCluster cluster) {
        Map<String, Long> entries =
                IntStream.range(0, 1_500).boxed().collect(Collectors.toMap(i -> "key" + i, i -> (long) i));
        Map<String, Long> views = cluster.maps().available("views", String.class, Long.class);
        stock(cluster, 1).put("", 0L);

        views.putAll(entries);
        assertEquals(entries, new HashMap<>(views));
        views.clear();

        assertEquals(0, views.size());
        assertEquals(Map.of("", 0L), stock(cluster, 1));
    }

    @Test
    void aListenerSeesTheWritesOfAllNodesUntilItIsClosed(TestCluster cluster) {
        List<String> seen = new ArrayList<>();
        Subscription listening = stock(cluster, 1).listen((key, value) -> seen.add(key + "=" + value.orElse(null)));

        stock(cluster, 2).put("tea", 1L);
        cluster.advance(Duration.ofSeconds(1));
        Stages.await(stock(cluster, 3).removeAsync("tea"));
        cluster.advance(Duration.ofSeconds(1));
        listening.close();
        stock(cluster, 2).put("milk", 1L);
        cluster.advance(Duration.ofSeconds(1));

        assertEquals(List.of("tea=1", "tea=null"), seen);
        assertTrue(listening.ended().toCompletableFuture().isDone());
    }

    @Test
    void afterAGapAListenerGetsEveryEntryAndGoesOn(TestCluster cluster) {
        Map<String, Long> copy = new HashMap<>();
        ConsistentMap<String, Long> stock = stock(cluster, 1);
        stock.listen(new MapListener<>() {
            @Override
            public void onChange(String key, Optional<Long> value) {
                copy.compute(key, (same, old) -> value.orElse(null));
            }

            @Override
            public void onGap(String reason) {
                copy.clear();
            }
        });
        stock.put("old", 1L);
        cluster.advance(Duration.ofSeconds(1));

        cluster.truncate("stock");
        stock.put("new", 2L);
        cluster.advance(Duration.ofSeconds(5));
        stock.put("later", 3L);
        cluster.advance(Duration.ofSeconds(1));

        assertEquals(Map.of("new", 2L, "later", 3L), copy);
    }

    private static ConsistentMap<String, Long> stock(TestCluster cluster, int node) {
        return cluster.maps(node).consistent("stock", String.class, Long.class);
    }

    private static SharedMap<String, Cart> carts(TestCluster cluster, int node) {
        return cluster.maps(node).available("carts", String.class, Cart.class, it -> it.withMerge(Cart::union));
    }

    private static void assertRefused(String text, Executable call) {
        assertMessage(text, assertThrows(IllegalArgumentException.class, call));
    }

    private static void assertMessage(String text, Exception failure) {
        assertTrue(failure.getMessage().contains(text), failure.getMessage());
    }
}
