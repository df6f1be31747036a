package io.annulus.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.Expected;
import io.annulus.api.Guarantee;
import io.annulus.api.Keyspace;
import io.annulus.api.Lease;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.feed.Subscription;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import io.annulus.api.watch.NodeWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The API of a single node, which is the same on a disk and in memory. The tests share one node and use different keys. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
abstract class SingleNodeContract {

    static final byte[] TEA = bytes("tea");
    static final byte[] MILK = bytes("milk");

    AnnulusNode node;
    Keyspace causal;
    Keyspace linearizable;

    abstract AnnulusConfig config(Path directory) throws IOException;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        node = LoneNode.serving(
                config(directory).with("memtable.bytes", "256KB").with("annulus.keyspace-exact/mode", "linearizable"));
        causal = node.keyspace("default");
        linearizable = node.keyspace("exact");
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void blindWritesBecomeSiblingsUntilAContextReplacesThem() {
        byte[] key = bytes("siblings");
        await(causal.put(key, TEA, WriteOptions.replacing(Context.NONE)));
        await(causal.put(key, MILK, WriteOptions.replacing(Context.NONE)));
        ReadResult both = await(causal.get(key));
        assertEquals(2, both.values().size());

        await(causal.delete(key, WriteOptions.replacing(both.context())));

        assertEquals(List.of(), await(causal.get(key, ReadOptions.atomic())).values());
    }

    @Test
    void quorumsOverlap() {
        byte[] key = bytes("overlap");
        assertEquals(Guarantee.OVERLAP, await(causal.put(key, TEA)).receipt().guarantee());
        assertEquals(Guarantee.OVERLAP, await(causal.get(key)).receipt().guarantee());
    }

    @Test
    void storedRecordsCanBeCopiedToAnotherKeyspace() {
        byte[] key = bytes("copied");
        await(causal.put(key, TEA));
        await(node.annulus().createKeyspace("copy", Map.of()));
        for (Optional<Cursor> next = Optional.of(Cursor.start()); next.isPresent(); ) {
            Chunk<StoredRecord> page = await(causal.records().read(next.get()));
            await(node.keyspace("copy").records().overwrite(page.items()));
            next = page.next();
        }
        assertArrayEquals(TEA, await(node.keyspace("copy").get(key)).value().orElseThrow());
    }

    @Test
    void conditionsAreChecked() {
        byte[] key = bytes("conditions");
        assertTrue(await(linearizable.putIfAbsent(key, TEA)).applied());
        assertFalse(await(linearizable.putIfAbsent(key, MILK)).applied());
        assertTrue(await(linearizable.compareAndSet(key, Expected.value(TEA), MILK))
                .applied());
        assertFalse(await(linearizable.deleteIf(key, Expected.value(TEA))).applied());
    }

    @Test
    void concurrentUpdatesAllCount() {
        TypedMap<String, Long> stock =
                TypedMap.named(linearizable, "stock", Codecs.STRING, Codecs.LONG, Siblings.error());
        IntStream.range(0, 20).parallel().forEach(i -> {
            stock.compute("tea", count -> Optional.of(count.orElse(0L) + 1));
            await(causal.counter(bytes("visits")).increment(1));
        });
        assertEquals(Optional.of(20L), stock.get("tea"));
        assertEquals(20, await(causal.counter(bytes("visits")).get()));
    }

    @Test
    void aLeaseHasOneHolderAndRisingTokens() {
        Lease first = acquire("ada").orElseThrow();
        assertEquals(Optional.empty(), acquire("bob"));
        assertTrue(await(first.release()));
        Lease second = acquire("bob").orElseThrow();
        assertTrue(second.token() > first.token());
        assertTrue(await(second.release()));
    }

    private Optional<Lease> acquire(String holder) {
        return await(linearizable.leases().acquire("job", holder, Duration.ofMinutes(1), Duration.ZERO));
    }

    @Test
    void aValueExpiresInRealTime() {
        byte[] key = bytes("offer");
        long before = System.currentTimeMillis();
        await(causal.put(key, TEA, WriteOptions.defaults().withTtlMillis(200)));
        while (await(causal.get(key)).value().isPresent()) {
            assertFalse(Thread.interrupted(), "the value has not expired");
        }
        assertTrue(System.currentTimeMillis() - before >= 100);
    }

    @Test
    void aWatcherSeesAWrite() {
        byte[] key = bytes("watched");
        CompletableFuture<byte[]> seen = new CompletableFuture<>();
        Subscription watch = causal.watch(key, (changed, now) -> now.value().ifPresent(seen::complete));
        await(causal.put(key, TEA));
        assertArrayEquals(TEA, await(seen));
        watch.close();
    }

    @Test
    void aRepeatedWriteIsAppliedOnce() {
        byte[] key = bytes("once");
        WriteOptions options = WriteOptions.defaults().withWriteId(causal.newWriteId(key));
        await(causal.put(key, TEA, options));
        await(causal.put(key, TEA, options));
        assertEquals(1, await(causal.get(key)).values().size());
    }

    @Test
    void valuesOfAllSizesOutlastFlushesUntilTheyAreTruncated() {
        for (String compression : List.of("lz4", "zstd")) {
            await(node.annulus()
                    .createKeyspace(compression, Map.of("mode", "last-write-wins", "compression", compression)));
            Keyspace keyspace = node.keyspace(compression);
            Map<String, String> written = new TreeMap<>();
            for (int i = 0; i < 150; i++) {
                written.put("key" + i, ("value" + i).repeat(1 << i % 14));
                await(keyspace.put(bytes("key" + i), bytes(written.get("key" + i))));
            }
            assertEquals(written, contents(keyspace));
            assertTrue(node.annulus().status().storage().sstables() > 0);

            await(node.annulus().truncate(compression));

            assertEquals(Map.of(), contents(keyspace));
        }
    }

    private static Map<String, String> contents(Keyspace keyspace) {
        Map<String, String> found = new TreeMap<>();
        for (Optional<Cursor> next = Optional.of(Cursor.start()); next.isPresent(); ) {
            Chunk<Item> page = await(keyspace.iterate(next.get(), ReadOptions.defaults()));
            page.items()
                    .forEach(item -> found.put(
                            new String(item.key(), UTF_8),
                            new String(item.result().value().orElseThrow(), UTF_8)));
            next = page.next();
        }
        return found;
    }

    @Test
    void itIsReadyAndReportsOnItself() {
        assertEquals(List.of(), node.monitor().objections(NodeWatch.Question.READY));
        assertTrue(node.monitor().metrics().contains("\nannulus_serving 1"));
        assertEquals(1, await(node.annulus().reports(30_000)).size());
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
    }
}
