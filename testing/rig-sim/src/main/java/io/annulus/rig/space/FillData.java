package io.annulus.rig.space;

import io.annulus.api.AnnulusException;
import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.rig.sim.TestData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A keyspace of a {@link FillTrial}, with what each of its numbered keys must hold. Calls go through all nodes in turn. */
final class FillData {
    private static final int OVERHEAD_BYTES = 150;
    private static final int TIMEOUT_MILLIS = 20_000;
    private static final WriteOptions WRITE = WriteOptions.quorum().withTimeoutMillis(TIMEOUT_MILLIS);

    private final SmallNodes nodes;
    private final FillCell.Mode mode;
    private final String name;
    private final int valueBytes;
    private final int batch;

    /** Keys with an unknown outcome are left out. */
    private final Map<Integer, Boolean> isPresent = new TreeMap<>();

    private int next;

    FillData(SmallNodes nodes, FillCell cell, String name, int valueBytes, long maxTtlMillis) {
        this.nodes = nodes;
        this.mode = cell.mode();
        this.name = name;
        this.valueBytes = valueBytes;
        batch = Math.max(SmallNodes.COUNT, Math.min(96, nodes.roomBytes() / 32 / valueBytes));
        nodes.await(nodes.annulus(0)
                .createKeyspace(
                        name, Map.of("mode", cell.keyspaceMode(), "maxTtlMillis", Long.toString(maxTtlMillis))));
    }

    int batch() {
        return batch;
    }

    /** About what the acknowledged keys take on each disk. */
    long liveBytes() {
        return isPresent.values().stream().filter(is -> is).count() * (valueBytes + OVERHEAD_BYTES);
    }

    /** Writes a batch of new keys, and returns the failures. A TTL of 0 is none. */
    List<AnnulusException> write(long ttlMillis) {
        WriteOptions options = ttlMillis == 0 ? WRITE : WRITE.withTtlMillis(ttlMillis);
        List<AnnulusException> failures = new ArrayList<>();
        for (CompletionStage<?> put : IntStream.range(next, next + batch)
                .mapToObj(key -> put(key, options))
                .toList()) {
            try {
                nodes.await(put);
                isPresent.put(next, true);
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof AnnulusException failure)) {
                    throw e;
                }
                failures.add(failure);
                if (failure.effect() == AnnulusException.Effect.NOT_APPLIED) {
                    isPresent.put(next, false);
                }
            }
            next++;
        }
        return failures;
    }

    void deleteMost() {
        for (Optional<Cursor> at = Optional.of(Cursor.start()); at.isPresent(); ) {
            Chunk<Item> page = nodes.await(
                    keyspace(0).iterate(at.get(), ReadOptions.quorum().withTimeoutMillis(TIMEOUT_MILLIS)));
            each(page.items().stream().filter(item -> numberOf(item) % 4 != 0).toList(), this::delete);
            at = page.next();
        }
        isPresent.replaceAll((key, is) -> is && key % 4 == 0);
    }

    void truncate() {
        nodes.await(nodes.annulus(0).truncate(name));
        expectNone();
    }

    void drop() {
        nodes.await(nodes.annulus(0).dropKeyspace(name));
        isPresent.clear();
    }

    void expectNone() {
        isPresent.replaceAll((key, is) -> false);
    }

    /** Reads every key atomically. */
    void verify() {
        each(
                List.copyOf(isPresent.entrySet()),
                expected -> read(expected.getKey()).thenAccept(values -> {
                    boolean isRight = expected.getValue()
                            ? values.size() == 1
                                    && Arrays.equals(values.get(0), TestData.value(expected.getKey(), valueBytes))
                            : values.isEmpty();
                    if (!isRight) {
                        throw new AssertionError("Key " + expected.getKey() + " of " + name
                                + (expected.getValue() ? " is lost." : " should be absent."));
                    }
                }));
    }

    private CompletionStage<?> put(int key, WriteOptions options) {
        byte[] value = TestData.value(key, valueBytes);
        return mode == FillCell.Mode.CRDT
                ? keyspace(key)
                        .register(TestData.key(key))
                        .with(ReadOptions.quorum(), options)
                        .set(value)
                : keyspace(key).put(TestData.key(key), value, options);
    }

    private CompletionStage<List<byte[]>> read(int key) {
        ReadOptions options = ReadOptions.atomic().withTimeoutMillis(TIMEOUT_MILLIS);
        return mode == FillCell.Mode.CRDT
                ? keyspace(key).register(TestData.key(key)).with(options, WRITE).get()
                : keyspace(key).get(TestData.key(key), options).thenApply(ReadResult::values);
    }

    private CompletionStage<?> delete(Item item) {
        Keyspace keyspace = keyspace(numberOf(item));
        return mode == FillCell.Mode.LINEARIZABLE
                ? keyspace.compareAndSet(item.key(), Expected.unchanged(item.result()), Optional.empty(), WRITE)
                : keyspace.delete(item.key(), WRITE.withContext(item.result().context()));
    }

    private <T> void each(List<T> all, Function<T, CompletionStage<?>> call) {
        for (int from = 0; from < all.size(); from += batch) {
            all.subList(from, Math.min(all.size(), from + batch)).stream()
                    .map(call)
                    .toList()
                    .forEach(nodes::await);
        }
    }

    private Keyspace keyspace(int key) {
        return nodes.annulus(key % SmallNodes.COUNT).keyspace(name).orElseThrow();
    }

    private static int numberOf(Item item) {
        return (int) ByteBuffer.wrap(item.key()).getLong(Long.BYTES);
    }
}
