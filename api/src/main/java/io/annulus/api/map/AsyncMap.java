package io.annulus.api.map;

import io.annulus.api.Context;
import io.annulus.api.Expected;
import io.annulus.api.Expiry;
import io.annulus.api.Keyspace;
import io.annulus.api.Merge;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.feed.Subscription;
import io.annulus.internal.MapObserver;
import io.annulus.internal.task.ClassLoaders;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The operations of a {@link TypedMap} without blocking, and with receipts. Stages fail as those of {@link Keyspace} do, or with what a codec or
 * function throws. Immutable; any thread may call.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public final class AsyncMap<K, V> {
    private final Keyspace keyspace;
    private final Conversion<K, V> convert;
    private final ReadOptions read;
    private final WriteOptions write;

    /** @param write without a context */
    AsyncMap(Keyspace keyspace, Conversion<K, V> convert, ReadOptions read, WriteOptions write) {
        if (write.namesVersions() || write.writeId().isPresent()) {
            throw new IllegalArgumentException(
                    "The options of a map apply to all its keys, so they cannot have a context or a write id. Use the Keyspace for those.");
        }
        this.keyspace = Objects.requireNonNull(keyspace, "keyspace");
        this.convert = convert;
        this.read = Objects.requireNonNull(read, "read");
        this.write = write;
    }

    /** See {@link TypedMap#get}. */
    public CompletionStage<Outcome<Optional<V>>> get(K key) {
        byte[] name = convert.key(key);
        return keyspace.get(name, read).thenApply(result -> outcomeOf(name, result));
    }

    /** See {@link TypedMap#expiryOf}. */
    public CompletionStage<Outcome<Optional<Instant>>> expiryOf(K key) {
        return keyspace.getTimed(convert.key(key), read)
                .thenApply(timed -> new Outcome<>(timed.expiry(), timed.result().receipt()));
    }

    /** See {@link TypedMap#put}. */
    public CompletionStage<Receipt> put(K key, V value) {
        return keyspace.put(convert.key(key), convert.value(value), overwriting())
                .thenApply(WriteResult::receipt);
    }

    /** See {@link TypedMap#remove}. */
    public CompletionStage<Receipt> remove(K key) {
        return keyspace.delete(convert.key(key), overwriting().withTtlMillis(0)).thenApply(WriteResult::receipt);
    }

    /** Reads keys as {@link Keyspace#getAll} does. A repeated key is read once. */
    public CompletionStage<Map<K, KeyResult<Outcome<Optional<V>>>>> getAll(Collection<? extends K> keys) {
        List<K> distinct = List.copyOf(new LinkedHashSet<>(keys));
        return keyspace.getAll(distinct.stream().map(convert::key).toList(), read)
                .thenApply(results -> byKey(distinct, results, this::outcomeOf));
    }

    /** Writes entries as {@link Keyspace#putAll} does. */
    public CompletionStage<Map<K, KeyResult<Receipt>>> putAll(Map<? extends K, ? extends V> entries) {
        List<K> keys = new ArrayList<>();
        List<Map.Entry<byte[], byte[]>> encoded = new ArrayList<>();
        entries.forEach((key, value) -> {
            keys.add(key);
            encoded.add(Map.entry(convert.key(key), convert.value(value)));
        });
        return keyspace.putAll(encoded, overwriting())
                .thenApply(results -> byKey(keys, results, (name, result) -> result.receipt()));
    }

    /** See {@link TypedMap#compute}. */
    public CompletionStage<Outcome<Optional<V>>> compute(K key, UnaryOperator<Optional<V>> function) {
        byte[] name = convert.key(key);
        UnaryOperator<Optional<V>> own = before -> Objects.requireNonNull(
                ClassLoaders.callWith(function.getClass().getClassLoader(), () -> function.apply(before)),
                "The function returned null. Return Optional.empty() to remove the key.");
        AtomicReference<Optional<V>> last = new AtomicReference<>();
        AtomicInteger discarded = new AtomicInteger();
        Merge merge = values -> {
            discarded.set(0);
            last.set(own.apply(convert.resolve(values, index -> discarded.incrementAndGet())));
            return last.get().map(convert::value);
        };
        return keyspace.update(name, merge, read, write).thenApply(result -> {
            if (discarded.get() > 0) {
                MapObserver.of(keyspace).computedOver(discarded.get());
            }
            return new Outcome<>(last.get(), result.receipt());
        });
    }

    /** See {@link TypedMap#putIfAbsent}. */
    public CompletionStage<Outcome<Optional<V>>> putIfAbsent(K key, V value) {
        return keyspace.compareAndSet(convert.key(key), Expected.absent(), Optional.of(convert.value(value)), write)
                .thenApply(result -> new Outcome<>(result.current().map(convert::valueOf), result.receipt()));
    }

    /** See {@link TypedMap#replace}. */
    public CompletionStage<Outcome<Boolean>> replace(K key, V expected, V value) {
        return replace(convert.key(key), Expected.value(convert.value(expected)), expected, convert.value(value));
    }

    /** The next page of an iteration; see {@link Keyspace#iterate}. A page may be empty although more follow. */
    public CompletionStage<Chunk<Map.Entry<K, V>>> iterate(Cursor cursor) {
        if (cursor.isKeysOnly()) {
            throw new IllegalArgumentException("A map needs the values. Use a cursor without keysOnly().");
        }
        return page(
                cursor,
                item -> Map.entry(
                        convert.keyOf(item.key()),
                        valueOf(item.key(), item.result()).orElseThrow()));
    }

    /** The next page of an iteration that transfers no values. */
    public CompletionStage<Chunk<K>> keys(Cursor cursor) {
        return page(cursor.keysOnly(), item -> convert.keyOf(item.key()));
    }

    private <T> CompletionStage<Chunk<T>> page(Cursor cursor, Function<Item, T> form) {
        ReadOptions level = read.replicas() > 0 ? ReadOptions.of(read.replicas()) : ReadOptions.quorum();
        return keyspace.iterate(cursor, level.withTimeoutMillis(read.timeoutMillis()))
                .thenApply(page -> new Chunk<>(
                        page.items().stream()
                                .filter(item -> convert.name().owns(item.key()))
                                .map(form)
                                .toList(),
                        page.next()));
    }

    Subscription watch(K key, Consumer<Optional<V>> listener) {
        Objects.requireNonNull(listener, "listener");
        return keyspace.watch(
                convert.key(key),
                (same, now) -> ClassLoaders.runAs(listener, () -> listener.accept(valueOf(same, now))));
    }

    AsyncMap<K, V> with(ReadOptions options) {
        return new AsyncMap<>(keyspace, convert, options, write);
    }

    AsyncMap<K, V> with(WriteOptions options) {
        return new AsyncMap<>(keyspace, convert, read, options);
    }

    AsyncMap<K, V> with(Expiry expiry) {
        return new AsyncMap<>(keyspace.withExpiry(expiry), convert, read, write);
    }

    AsyncMap<K, V> withTimeoutMillis(int millis) {
        return new AsyncMap<>(keyspace, convert, read.withTimeoutMillis(millis), write.withTimeoutMillis(millis));
    }

    int readTimeoutMillis() {
        return orDefault(read.timeoutMillis());
    }

    int writeTimeoutMillis() {
        return orDefault(write.timeoutMillis());
    }

    private int orDefault(int timeoutMillis) {
        return timeoutMillis == 0 ? keyspace.settings().timeoutMillis() : timeoutMillis;
    }

    /** Equal values may have different bytes, as JSON with another order of fields has. */
    private CompletionStage<Outcome<Boolean>> replace(byte[] key, Expected condition, V expected, byte[] value) {
        return keyspace.compareAndSet(key, condition, Optional.of(value), write)
                .thenCompose(result -> result.current()
                                .map(convert::valueOf)
                                .filter(expected::equals)
                                .isPresent()
                        ? replace(key, Expected.version(result.version()), expected, value)
                        : CompletableFuture.completedStage(new Outcome<>(result.applied(), result.receipt())));
    }

    private WriteOptions overwriting() {
        return write.withContext(Context.CURRENT);
    }

    private Outcome<Optional<V>> outcomeOf(byte[] key, ReadResult result) {
        return new Outcome<>(valueOf(key, result), result.receipt());
    }

    private Optional<V> valueOf(byte[] key, ReadResult result) {
        return convert.valueOf(result, sibling -> MapObserver.of(keyspace).discarded(key, sibling));
    }

    private <T, U> Map<K, KeyResult<U>> byKey(List<K> keys, List<KeyResult<T>> results, BiFunction<byte[], T, U> form) {
        Map<K, KeyResult<U>> all = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            KeyResult<T> each = results.get(i);
            all.put(
                    keys.get(i),
                    new KeyResult<>(
                            each.key(), each.result().map(result -> form.apply(each.key(), result)), each.failure()));
        }
        return all;
    }
}
