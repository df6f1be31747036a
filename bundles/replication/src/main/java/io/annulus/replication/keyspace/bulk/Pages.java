package io.annulus.replication.keyspace.bulk;

import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.replication.consensus.cas.Consensus;
import io.annulus.replication.keyspace.operation.Caller;
import io.annulus.replication.keyspace.operation.Merging;
import io.annulus.replication.keyspace.scan.DecidedScan;
import io.annulus.replication.keyspace.scan.PageScan;
import io.annulus.replication.node.client.StoreStage;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.TimeWait;
import io.annulus.replication.quorum.read.ReadResults;
import io.annulus.replication.quorum.read.Reads;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.version.RecordFormat;
import io.annulus.support.loop.Completions;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** Reads the pages of consumers' iterations, including the keys of leases. Any thread; never blocks. */
public record Pages(NodeContext node, Reads reads, Consensus consensus, RecordFormat versioning) {

    /** A page, the time against which its values expire, and the epoch of its keyspace's generation. */
    public record Page(List<PageScan.Scanned> records, Optional<Cursor> next, long nowMillis, long generation) {}

    /** The keys that have a live value. */
    public StoreStage<Chunk<Item>> items(Caller caller, Cursor cursor, ReadOptions options) {
        Merging merging = caller.merging();
        return scan(caller, cursor, options, PageScan::startForClient)
                .mapped(page -> new Chunk<>(
                        page.records().stream()
                                .map(each -> new Item(
                                        each.key(),
                                        ReadResults.of(
                                                versioning.view(each.record()), each.receipt(), page.nowMillis())))
                                .filter(item -> item.result() instanceof ReadResult.Found)
                                .map(item -> cursor.isKeysOnly()
                                        ? item
                                        : new Item(item.key(), merging.merged(item.result())))
                                .toList(),
                        page.next()));
    }

    public StoreStage<Page> scan(
            Caller caller, Cursor cursor, ReadOptions options, BiConsumer<PageScan, Cursor> start) {
        return caller.readPage(options.timeoutMillis(), (keyspace, left, done) -> {
            if (caller.awaitsRestore()) {
                throw caller.restoreRefusal();
            }
            long beganNanos = node.now();
            LongSupplier expiredUpTo = expiredUpTo(keyspace, beganNanos);
            Completion<Chunk<PageScan.Scanned>> timed = Completions.then(
                    done,
                    page -> TimeWait.then(
                            node,
                            page.items().stream().anyMatch(this::expires),
                            left - node.millisSince(beganNanos),
                            done,
                            () -> deliver(caller, keyspace, page, expiredUpTo.getAsLong(), done)));
            DecidedScan decided = new DecidedScan(node, consensus, versioning, keyspace, cursor, left, timed);
            start.accept(
                    new PageScan(node, reads, versioning, keyspace, options.withTimeoutMillis(left), decided), cursor);
        });
    }

    /** The owners may have told this node of a restore meanwhile. */
    private void deliver(
            Caller caller,
            KeyspaceState keyspace,
            Chunk<PageScan.Scanned> page,
            long nowMillis,
            Completion<Page> done) {
        if (caller.awaitsRestore()) {
            done.onFailure(caller.restoreRefusal());
        } else {
            done.onResult(new Page(
                    page.items(), page.next(), nowMillis, keyspace.generation().epoch()));
        }
    }

    /**
     * A key may have been renewed since its value was read, so only what had expired when the page began is left out. Under consensus the owners
     * have decided every absence already.
     */
    private LongSupplier expiredUpTo(KeyspaceState keyspace, long beganNanos) {
        return keyspace.isDecidedHere(node.ring().links())
                ? () -> 0
                : () -> Math.max(0, node.time().millis() - node.millisSince(beganNanos));
    }

    private boolean expires(PageScan.Scanned scanned) {
        return versioning.expiryMillis(scanned.record()) != RecordFormat.NO_EXPIRY;
    }
}
