package io.annulus.replication.handoff;

import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Token;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.replica.LocalReplica;
import io.annulus.spi.loop.Budget;
import io.annulus.spi.metadata.Disposables;
import io.annulus.spi.repair.Page;
import io.annulus.spi.repair.Span;
import io.annulus.spi.repair.StaleCheck;
import io.annulus.spi.repair.StaleRecords;
import io.annulus.spi.ring.RangeCopy;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.storage.TokenSet;
import io.annulus.support.loop.Completions;
import io.annulus.support.scan.PacedScan;
import io.annulus.support.scan.Pacer;
import io.annulus.support.scan.PageReader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reduces each record with suspects in the ranges that this node gains to its safe part, page by page, while writes go on. No purge runs
 * during a movement, so what is safe then stays safe. Used once, on the event loop.
 */
final class LeftoverSweep implements StaleRecords.Sweep {
    private static final int PAGE_BYTES = 256 << 10;
    private static final Pacer.Rest RETRY = Pacer.Rest.fixed(1_000_000_000);

    private final NodeContext node;
    private final StorageEngine storage;
    private final LocalReplica local;
    private final StaleRecordChecker stale;
    private final String name;
    private final long movement;
    private final Runnable swept;
    private final boolean wasSwept;
    private final PacedScan<RangeCopy> scan;

    private List<KeyspaceRange> ranges = List.of();
    private boolean mustFlush;
    private String problem = "";

    LeftoverSweep(StaleRecordChecker stale, String name, long movement, Runnable swept) {
        this.node = stale.node();
        this.storage = stale.storage();
        this.local = stale.local();
        this.stale = stale;
        this.name = name;
        this.movement = movement;
        this.swept = swept;
        this.wasSwept = local.custody().isSwept(name, movement);
        Pacer pacer = new Pacer(node.loop(), node.runtime().time(), Budget.Job.STREAMING);
        pacer.setUrgent(node.ring().current().filter(Disposables::awaitJobOf).isPresent());
        this.scan = new PacedScan<>(
                pacer,
                (range, after) -> ifServed(keyspace -> read(keyspace, range, after)),
                wasSwept ? swept : () -> ifServed(keyspace -> finish()));
    }

    /** @param gained in order of their tokens */
    void start(List<RangeCopy> gained) {
        ranges = gained.stream()
                .map(range -> new KeyspaceRange(name, range.first(), range.last()))
                .toList();
        scan.start(wasSwept ? List.of() : gained);
    }

    @Override
    public String problem() {
        return problem;
    }

    @Override
    public void cancel() {
        scan.cancel();
    }

    private void ifServed(Consumer<KeyspaceState> step) {
        node.keyspaces().find(name).ifPresentOrElse(step, () -> retry(new IllegalStateException("it is not served")));
    }

    private void finish() {
        if (mustFlush) {
            storage.flushNow().onEnd(then(flushed -> {
                mustFlush = false;
                scan.repeat(Pacer.Rest.NONE);
            }));
        } else {
            local.custody().swept(name, movement, then(stored -> swept.run()));
        }
    }

    /** It reads past corrupt blocks, whose ranges are judged when they are repaired. */
    private void read(KeyspaceState keyspace, RangeCopy range, Optional<Entry> after) {
        if (local.custody().covers(keyspace, range.first()) || isOnlyCopy(keyspace, range)) {
            advance(Optional.empty(), Pacer.Rest.NONE);
            return;
        }
        Span whole = Span.of(range.first(), range.last());
        PageReader.read(
                node.loop(),
                this::remains,
                after.map(whole::after).orElse(whole),
                PAGE_BYTES,
                then(page -> stale.learnPurges(then(check -> {
                    if (page.entries().isEmpty()) {
                        skipEmpty(range);
                    } else {
                        judge(keyspace, range, page, check);
                    }
                }))));
    }

    private void remains(Token first, Token last, Optional<byte[]> afterKey, int limit, Completion<List<Entry>> done) {
        storage.integrity().remains(name, TokenSet.ALL, first, last, afterKey, limit, done);
    }

    /** Goes on with the next range that has a record. Usually none has. */
    private void skipEmpty(RangeCopy ended) {
        List<KeyspaceRange> later = ranges.stream()
                .filter(range -> range.first().compareTo(ended.last()) > 0)
                .toList();
        Token last = ranges.get(ranges.size() - 1).last();
        storage.integrity().remains(name, new TokenSet(later), ended.last(), last, Optional.empty(), 1, then(found -> {
            problem = "";
            scan.skipTo(range ->
                    !found.isEmpty() && range.last().compareTo(found.get(0).token()) >= 0);
        }));
    }

    /** The only owner of a range was restored. What it holds is all there is. */
    private boolean isOnlyCopy(KeyspaceState keyspace, RangeCopy range) {
        return range.sources().isEmpty()
                && node.ring()
                        .placeAgain(keyspace, range.first())
                        .filter(placement -> placement.readers().stream().allMatch(node::isSelf))
                        .isPresent();
    }

    private void judge(KeyspaceState keyspace, RangeCopy range, Page page, StaleCheck check) {
        List<Entry> suspects = page.entries().stream()
                .filter(entry -> local.isSound(entry.record()) && check.hasSuspects(entry.record()))
                .toList();
        // The replaced sibling may be only in memory, also after an earlier incarnation's sweep.
        mustFlush |= !keyspace.isSynced();
        stale.clear(keyspace, suspects, check, range.enough(), then(safe -> {
            Map<ByteBuffer, byte[]> parts = new HashMap<>();
            safe.forEach(entry -> parts.put(ByteBuffer.wrap(entry.key()), entry.record()));
            Batch.run(
                    suspects,
                    (entry, step) ->
                            reduce(keyspace, entry, Optional.ofNullable(parts.get(ByteBuffer.wrap(entry.key()))), step),
                    then(count ->
                            advance(page.isWhole() ? Optional.empty() : Optional.of(page.last()), Pacer.Rest.half(0))));
        }));
    }

    private void reduce(KeyspaceState keyspace, Entry entry, Optional<byte[]> safe, Completion<Entry> step) {
        if (scan.isCancelled() || safe.isPresent() && Arrays.equals(safe.get(), entry.record())) {
            step.onResult(entry);
        } else if (safe.isEmpty()) {
            stale.beforeRemoval().accept(keyspace, entry);
            local.removeUnchanged(keyspace, entry, ending(entry, step));
        } else {
            stale.check()
                    .reduction(entry.record(), safe.get())
                    .ifPresentOrElse(
                            change -> {
                                stale.beforeRemoval().accept(keyspace, entry);
                                local.rewrite(keyspace, entry, change, ending(entry, step));
                            },
                            () -> keyspace.table()
                                    .append(
                                            entry.token(),
                                            entry.key(),
                                            safe.get(),
                                            Completions.then(step, stored -> step.onResult(entry))));
        }
    }

    private static Completion<Boolean> ending(Entry entry, Completion<Entry> step) {
        return Completion.of(
                isDone -> {
                    if (isDone) {
                        step.onResult(entry);
                    } else {
                        step.onFailure(new IllegalStateException("a key was written meanwhile"));
                    }
                },
                cause -> {
                    if (cause instanceof CorruptDataException) {
                        step.onResult(entry);
                    } else {
                        step.onFailure(cause);
                    }
                });
    }

    private void advance(Optional<Entry> last, Pacer.Rest rest) {
        problem = "";
        scan.advance(last, rest);
    }

    private void retry(Throwable cause) {
        if (!node.isClosed()) {
            problem = "This node must check its old records of keyspace '" + name + "' before it streams, but "
                    + cause.getMessage() + ".";
            scan.repeat(RETRY);
        }
    }

    private <T> Completion<T> then(Consumer<T> next) {
        return scan.then(next, this::retry);
    }
}
