package io.annulus.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Expiry;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Merge;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls without a context behave as those of a map. */
class PlainCallsTest {
    private static final byte[] KEY = bytes("key");
    private static final String NOTHING = "nothing";
    private static final WriteOptions MINUTE = WriteOptions.defaults().withTtlMillis(60_000);

    private final TestCluster cluster = TestCluster.start(
            3,
            List.of(
                    KeyspaceSettings.of("default", KeyspaceMode.CAUSAL, 3),
                    KeyspaceSettings.of("latest", KeyspaceMode.LAST_WRITE_WINS, 3),
                    KeyspaceSettings.ofLinearizable("agreed", 3)),
            Long.getLong("annulus.seed", 1));

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void eachPutReplacesTheOneBefore() {
        for (int i = 0; i < 200; i++) {
            await(node(i).put(KEY, bytes("v" + i)));

            assertEquals(List.of("v" + i), texts(await(node(i + 1).get(KEY))));
        }
    }

    @Test
    void putsWithOtherOptionsOverwriteToo() {
        await(node(0).put(KEY, bytes("old")));
        await(node(1).put(KEY, bytes("all"), WriteOptions.all()));
        assertEquals(List.of("all"), texts(await(node(2).get(KEY))));

        await(node(2).putAll(List.of(Map.entry(KEY, bytes("batch"))), WriteOptions.defaults()))
                .forEach(KeyResult::orElseThrow);
        assertEquals(List.of("batch"), texts(await(node(0).get(KEY))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "latest", "agreed"})
    void aBatchKeepsItsPlaceAmongTheWritesOfItsKeys(String name) {
        Keyspace keyspace = cluster.keyspace(name);
        List<byte[]> keys =
                IntStream.range(0, 600).mapToObj(i -> bytes("k" + i)).toList();
        List<byte[]> lastThree = keys.subList(597, 600);
        WriteOptions plain = WriteOptions.defaults();

        CompletionStage<List<KeyResult<WriteResult>>> large = keyspace.putAll(
                keys.stream().map(key -> Map.entry(key, bytes("large"))).toList(), plain);
        List<CompletionStage<?>> later = List.of(
                keyspace.put(keys.get(595), bytes("put")),
                keyspace.update(
                        keys.get(596), values -> Optional.of(bytes("after " + new String(values.get(0), UTF_8)))),
                keyspace.deleteAll(lastThree, plain),
                keyspace.put(keys.get(598), bytes("again")),
                keyspace.putAll(List.of(Map.entry(keys.get(599), bytes("small"))), plain));
        await(large).forEach(KeyResult::orElseThrow);
        later.forEach(PlainCallsTest::await);

        assertEquals(
                List.of(
                        List.of("large"),
                        List.of("put"),
                        List.of("after large"),
                        List.of(),
                        List.of("again"),
                        List.of("small")),
                keys.subList(594, 600).stream()
                        .map(key -> texts(await(keyspace.get(key))))
                        .toList());
    }

    @Test
    void anExpiredPutDoesNotUncoverTheValueBefore() {
        await(node(0).put(KEY, bytes("old")));
        await(node(1).put(KEY, bytes("new"), MINUTE));

        cluster.advance(Duration.ofMinutes(2));

        assertEquals(NOTHING, valueAt(2));
    }

    @Test
    void deletesNeedNoContext() {
        await(node(0).delete(KEY));
        await(node(0).put(KEY, bytes("one")));
        await(node(1).delete(KEY));
        assertEquals(NOTHING, valueAt(2));

        await(node(0).put(KEY, bytes("two")));
        await(node(1).deleteAll(List.of(KEY), WriteOptions.defaults())).forEach(KeyResult::orElseThrow);
        assertEquals(NOTHING, valueAt(2));
    }

    @Test
    void aLateRetryWithAWriteIdReplacesNothingNewer() {
        await(node(0).put(KEY, bytes("old")));
        WriteOptions named = WriteOptions.defaults().withWriteId(node(0).newWriteId(KEY));
        await(node(0).put(KEY, bytes("named"), named));
        assertEquals("named", valueAt(1));

        await(node(1).put(KEY, bytes("newer")));
        await(node(2).put(KEY, bytes("named"), named));

        assertEquals("newer", valueAt(0));
    }

    @Test
    void allNodesReadTheSameOfRacingPuts() {
        for (int round = 0; round < 20; round++) {
            String prefix = round + " from ";
            together(3, i -> node(i).put(KEY, bytes(prefix + i)));

            String first = valueAt(0);
            assertTrue(first.startsWith(prefix), first);
            assertEquals(List.of(first, first), List.of(valueAt(1), valueAt(2)));
        }
    }

    @Test
    void theLastCallOfANodeCounts() {
        for (int round = 0; round < 30; round++) {
            Keyspace node = node(round);
            boolean endsWithDelete = round % 2 == 1;
            List<CompletionStage<?>> calls = new ArrayList<>();
            for (int i = 1; i <= 8; i++) {
                calls.add(i == 8 && endsWithDelete ? node.delete(KEY) : node.put(KEY, bytes("v" + i)));
                cluster.advance(Duration.ofMillis(round % 5));
            }
            calls.forEach(PlainCallsTest::await);

            assertEquals(endsWithDelete ? NOTHING : "v8", valueAt(round + 1));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLaterSideOfAPartitionWinsAndTheOtherValueStaysReadable(boolean deletes) {
        cluster.isolate(1);
        await(node(1).put(KEY, bytes("early")));
        cluster.advance(Duration.ofSeconds(10));
        await(
                deletes
                        ? node(0).delete(KEY, WriteOptions.acks(1))
                        : node(0).put(KEY, bytes("late"), WriteOptions.acks(1)));
        cluster.heal();
        cluster.awaitAllUp();
        cluster.advance(Duration.ofSeconds(30));

        assertEquals(deletes ? NOTHING : "late", valueAt(2));
        assertEquals(deletes ? List.of("early") : List.of("late", "early"), texts(await(node(2).get(KEY))));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void concurrentComputesAreExact(int nodes) {
        for (int round = 0; round < 20; round++) {
            together(12, i -> counts(node(i % nodes)).async().compute("key", PlainCallsTest::next));
        }

        assertEquals(Optional.of(240L), counts(node(0)).get("key"));
    }

    @Test
    void concurrentUpdatesAreExact() {
        Merge append = values -> Optional.of(new byte[values.isEmpty() ? 1 : values.get(0).length + 1]);
        for (int round = 0; round < 50; round++) {
            together(3, i -> node(i).update(KEY, append));
        }

        assertEquals(150, await(node(0).get(KEY)).value().orElseThrow().length);
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "latest", "agreed"})
    void aComputeKeepsTheExpiryUnlessItSetsOne(String keyspace) {
        TypedMap<String, Long> map = counts(cluster.keyspace(keyspace));
        List<String> keys = List.of("kept", "cleared", "renewed");
        keys.forEach(key -> map.with(MINUTE).put(key, 1L));
        cluster.advance(Duration.ofSeconds(40));

        map.compute("kept", PlainCallsTest::next);
        map.with(Expiry.never()).compute("cleared", PlainCallsTest::next);
        map.with(MINUTE).compute("renewed", PlainCallsTest::next);

        cluster.advance(Duration.ofSeconds(40));
        assertEquals(Map.of("cleared", 2L, "renewed", 2L), map.getAll(keys));
        cluster.advance(Duration.ofSeconds(40));
        assertEquals(Map.of("cleared", 2L), map.getAll(keys));
    }

    /** The three nodes in turn. */
    private Keyspace node(int turn) {
        return cluster.keyspace("default", 1 + turn % 3);
    }

    private String valueAt(int turn) {
        return await(node(turn).get(KEY)).value().map(PlainCallsTest::text).orElse(NOTHING);
    }

    private static TypedMap<String, Long> counts(Keyspace keyspace) {
        return TypedMap.of(keyspace, Codecs.STRING, Codecs.LONG, Siblings.error());
    }

    private static Optional<Long> next(Optional<Long> count) {
        return Optional.of(count.orElse(0L) + 1);
    }

    private static void together(int calls, IntFunction<CompletionStage<?>> call) {
        IntStream.range(0, calls).mapToObj(call).toList().forEach(PlainCallsTest::await);
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static List<String> texts(ReadResult read) {
        return read.values().stream().map(PlainCallsTest::text).toList();
    }

    private static String text(byte[] value) {
        return new String(value, UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
