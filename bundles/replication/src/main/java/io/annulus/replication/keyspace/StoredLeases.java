package io.annulus.replication.keyspace;

import io.annulus.api.LeaseHolder;
import io.annulus.api.Leases;
import io.annulus.api.Operation;
import io.annulus.api.ReadOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.replication.cas.Deadline;
import io.annulus.replication.cas.KeyCommand;
import io.annulus.replication.cas.KeyOutcome;
import io.annulus.replication.client.Access;
import io.annulus.replication.client.StoreStage;
import io.annulus.replication.lease.Claims;
import io.annulus.replication.lease.KeyRegisters;
import io.annulus.replication.lease.KeyspaceLeases;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.consensus.LeaseKeys;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Finds the leases among the keys of a linearizable keyspace, for one consumer's handle. Any thread; never blocks. */
record StoredLeases(StoreKeyspace store, KeyspaceParts parts, Access access, ManyKeys many) {
    Leases open() {
        String name = store.settings().name();
        KeyRegisters registers = new LeaseRegisters(
                parts.operations().storedKeys(),
                name,
                () -> new Deadline(parts.node().now(), store.orDefault(0)),
                parts.leases()::isDraining);
        return new KeyspaceLeases(
                parts.node(),
                name,
                access,
                parts.leases(),
                registers,
                () -> listFrom(Cursor.start().keysOnly(), new TreeMap<>()));
    }

    /** The page without leases. Only its value tells what a shared key holds, so a page without values needs a read of each. */
    CompletionStage<Chunk<Item>> hiddenFrom(Chunk<Item> page, Cursor cursor, int timeoutMillis) {
        List<byte[]> unclear = keysOf(page, key -> cursor.isKeysOnly() && LeaseKeys.isShared(key));
        return read(unclear, timeoutMillis, (key, stored) -> Optional.of(ByteBuffer.wrap(key))
                        .filter(any -> stored.value().isEmpty() || LeaseKeys.isLease(key, stored.value())))
                .thenApply(hidden -> new Chunk<>(
                        page.items().stream()
                                .filter(item -> !LeaseKeys.isLease(
                                        item.key(), item.result().value()))
                                .filter(item -> !hidden.contains(ByteBuffer.wrap(item.key())))
                                .toList(),
                        page.next()));
    }

    private CompletionStage<List<LeaseHolder>> listFrom(Cursor cursor, Map<String, LeaseHolder> found) {
        return many.iterateStored(cursor, ReadOptions.quorum(), UnaryOperator.identity())
                .thenCompose(page -> read(keysOf(page, Claims::isLeaseKey), 0, KeyspaceLeases::holderOf)
                        .thenApply(holders -> {
                            holders.forEach(holder -> found.put(holder.name(), holder));
                            return page.next();
                        }))
                .thenCompose(next -> next.map(rest -> listFrom(rest, found))
                        .orElseGet(() -> CompletableFuture.completedStage(List.copyOf(found.values()))));
    }

    private static List<byte[]> keysOf(Chunk<Item> page, Predicate<byte[]> isWanted) {
        return page.items().stream().map(Item::key).filter(isWanted).toList();
    }

    /** Keeps only what {@code extract} makes of each value, because users' values may be large. */
    private <T> CompletionStage<List<T>> read(
            List<byte[]> keys, int timeoutMillis, BiFunction<byte[], KeyValue, Optional<T>> extract) {
        return many.each(keys, timeoutMillis, index -> read(keys.get(index), timeoutMillis)
                        .mapped(outcome -> extract.apply(keys.get(index), outcome.seen())))
                .thenApply(results -> results.stream()
                        .flatMap(each -> each.orElseThrow().stream())
                        .toList());
    }

    private StoreStage<KeyOutcome> read(byte[] key, int timeoutMillis) {
        Operations operations = parts.operations();
        return operations.run(
                store.settings().name(),
                access,
                Operation.GET,
                key.length,
                store.orDefault(timeoutMillis),
                (keyspace, leftMillis, done) -> operations
                        .storedKeys()
                        .submit(
                                keyspace,
                                KeyCommand.read(key, Optional.empty()),
                                new Deadline(parts.node().now(), leftMillis),
                                done));
    }
}
