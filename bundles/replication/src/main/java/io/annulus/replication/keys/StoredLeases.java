package io.annulus.replication.keys;

import io.annulus.api.LeaseHolder;
import io.annulus.api.Leases;
import io.annulus.api.Operation;
import io.annulus.api.ReadOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.replication.bulk.Batches;
import io.annulus.replication.bulk.Pages;
import io.annulus.replication.cas.Deadline;
import io.annulus.replication.cas.KeyCommand;
import io.annulus.replication.cas.KeyOutcome;
import io.annulus.replication.client.StoreStage;
import io.annulus.replication.lease.KeyRegisters;
import io.annulus.replication.lease.KeyspaceLeases;
import io.annulus.replication.lease.NodeLeases;
import io.annulus.replication.operation.Caller;
import io.annulus.replication.scan.PageScan;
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
import java.util.stream.Stream;

/** Finds the leases among the keys of a linearizable keyspace, for one consumer's handle. Any thread; never blocks. */
record StoredLeases(Caller caller, StoredKeys stored, Pages pages) {
    Leases open(NodeLeases leases) {
        String name = caller.settings().name();
        KeyRegisters registers = new LeaseRegisters(
                stored, name, () -> new Deadline(caller.node().now(), caller.orDefault(0)), leases::isDraining);
        return new KeyspaceLeases(
                caller.node(),
                name,
                caller.access(),
                leases,
                registers,
                () -> listFrom(Cursor.start().keysOnly(), new TreeMap<>()),
                this::holder);
    }

    /** The page without leases. Only its value tells what a shared key holds, so a page without values needs a read of each. */
    CompletionStage<Chunk<Item>> hiddenFrom(Chunk<Item> page, Cursor cursor, int timeoutMillis) {
        List<byte[]> unclear = keysOf(page, key -> cursor.isKeysOnly() && LeaseKeys.isShared(key));
        return read(unclear, timeoutMillis, (key, held) -> Optional.of(ByteBuffer.wrap(key))
                        .filter(any -> held.value().isEmpty() || LeaseKeys.isLease(key, held.value())))
                .thenApply(hidden -> new Chunk<>(
                        page.items().stream()
                                .filter(item -> !LeaseKeys.isLease(
                                        item.key(), item.result().value()))
                                .filter(item -> !hidden.contains(ByteBuffer.wrap(item.key())))
                                .toList(),
                        page.next()));
    }

    /** A lease moves from its shared key to its reserved one, so reads in that order cannot miss it. */
    private CompletionStage<Optional<LeaseHolder>> holder(String name) {
        return holderAt(LeaseKeys.shared(name)).thenCompose(shared -> holderAt(LeaseKeys.reserved(name))
                .thenApply(reserved -> reserved.or(() -> shared)));
    }

    private CompletionStage<Optional<LeaseHolder>> holderAt(byte[] key) {
        return read(key, 0).mapped(outcome -> KeyspaceLeases.holderOf(key, outcome.seen()));
    }

    /** A lease may move to its reserved key after the page was read. It is copied before it is deleted, so reading the keys in that order finds it. */
    private CompletionStage<List<LeaseHolder>> listFrom(Cursor cursor, Map<String, LeaseHolder> found) {
        return pages.scan(caller, cursor, ReadOptions.quorum(), PageScan::start).thenCompose(page -> {
            List<byte[]> shared = page.records().stream()
                    .map(PageScan.Scanned::key)
                    .filter(LeaseKeys::isShared)
                    .toList();
            Stream<byte[]> held = page.records().stream()
                    .filter(each -> LeaseKeys.isReserved(each.key())
                            && !pages.versioning().isTombstone(each.record()))
                    .map(PageScan.Scanned::key);
            Stream<byte[]> moved = shared.stream()
                    .map(LeaseKeys::nameOf)
                    .filter(name -> name.length() <= KeyspaceLeases.MOST_CHARACTERS)
                    .map(LeaseKeys::reserved);
            List<byte[]> reserved = Stream.concat(held, moved)
                    .map(ByteBuffer::wrap)
                    .distinct()
                    .map(ByteBuffer::array)
                    .toList();
            return addHolders(shared, found)
                    .thenCompose(any -> addHolders(reserved, found))
                    .thenCompose(any -> page.next()
                            .map(rest -> listFrom(rest, found))
                            .orElseGet(() -> CompletableFuture.completedStage(List.copyOf(found.values()))));
        });
    }

    private CompletionStage<Void> addHolders(List<byte[]> keys, Map<String, LeaseHolder> found) {
        return read(keys, 0, KeyspaceLeases::holderOf)
                .thenAccept(holders -> holders.forEach(holder -> found.put(holder.name(), holder)));
    }

    private static List<byte[]> keysOf(Chunk<Item> page, Predicate<byte[]> isWanted) {
        return page.items().stream().map(Item::key).filter(isWanted).toList();
    }

    /** Keeps only what {@code extract} makes of each value, because users' values may be large. */
    private <T> CompletionStage<List<T>> read(
            List<byte[]> keys, int timeoutMillis, BiFunction<byte[], KeyValue, Optional<T>> extract) {
        return Batches.each(caller, keys, timeoutMillis, index -> read(keys.get(index), timeoutMillis)
                        .mapped(outcome -> extract.apply(keys.get(index), outcome.seen())))
                .thenApply(results -> results.stream()
                        .flatMap(each -> each.orElseThrow().stream())
                        .toList());
    }

    private StoreStage<KeyOutcome> read(byte[] key, int timeoutMillis) {
        return caller.run(Operation.GET, key.length, timeoutMillis, (keyspace, leftMillis, done) -> {
            Deadline deadline = new Deadline(caller.node().now(), leftMillis);
            stored.submit(keyspace, KeyCommand.read(key, Optional.empty()), deadline, done);
        });
    }
}
