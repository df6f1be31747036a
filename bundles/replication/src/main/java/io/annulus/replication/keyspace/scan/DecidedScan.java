package io.annulus.replication.keyspace.scan;

import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.ring.Token;
import io.annulus.replication.consensus.cas.Consensus;
import io.annulus.replication.consensus.cas.Deadline;
import io.annulus.replication.consensus.cas.KeyCommand;
import io.annulus.replication.consensus.cas.KeyOutcome;
import io.annulus.replication.keyspace.scan.PageScan.Scanned;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.load.LargeReads;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.version.RecordFormat;
import io.annulus.support.loop.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Turns a page of a linearizable keyspace into decided values. A key whose owners do not show its value to be decided is read by consensus. The page
 * ends early when time runs out or it grows too large. Used once, on the event loop.
 */
public final class DecidedScan implements Completion<Chunk<Scanned>> {
    private static final int MOST_READING = 16;

    private final NodeContext node;
    private final Consensus consensus;
    private final RecordFormat versioning;
    private final KeyspaceState keyspace;
    private final Cursor start;
    private final Deadline deadline;
    private final Completion<Chunk<Scanned>> completion;
    private final List<Scanned> decided = new ArrayList<>();

    private Chunk<Scanned> page;
    private int next;
    private long bytes;

    public DecidedScan(
            NodeContext node,
            Consensus consensus,
            RecordFormat versioning,
            KeyspaceState keyspace,
            Cursor start,
            int timeoutMillis,
            Completion<Chunk<Scanned>> completion) {
        this.node = node;
        this.consensus = consensus;
        this.versioning = versioning;
        this.keyspace = keyspace;
        this.start = start;
        this.deadline = new Deadline(node.now(), timeoutMillis);
        this.completion = completion;
    }

    @Override
    public void onResult(Chunk<Scanned> scanned) {
        page = scanned;
        goOn();
    }

    @Override
    public void onFailure(Throwable cause) {
        completion.onFailure(cause);
    }

    private void goOn() {
        while (next < page.items().size() && page.items().get(next).isDecided()) {
            decided.add(page.items().get(next++));
        }
        if (next == page.items().size()) {
            completion.onResult(new Chunk<>(decided, page.next()));
        } else if (next > 0 && (bytes >= LargeReads.PAGE_BYTES || leftMillis() <= 0)) {
            endEarly();
        } else {
            readSome();
        }
    }

    private void readSome() {
        List<Optional<Scanned>> results = new ArrayList<>();
        Steps open = new Steps();
        int reading = 0;
        for (int i = next; i < page.items().size() && reading < MOST_READING; i++) {
            Scanned item = page.items().get(i);
            int place = results.size();
            results.add(Optional.of(item));
            if (!item.isDecided()) {
                reading++;
                read(item.key(), open.add(outcome -> results.set(place, recordOf(item.key(), outcome))));
            }
        }
        open.then(() -> {
            if (open.failure().isEmpty()) {
                results.forEach(result -> result.ifPresent(decided::add));
                next += results.size();
                goOn();
            } else if (next > 0) {
                endEarly();
            } else {
                completion.onFailure(open.failure().get());
            }
        });
    }

    private void read(byte[] key, Completion<KeyOutcome> done) {
        if (node.isClosed()) {
            done.onFailure(Failures.notServed(node, keyspace.name()));
            return;
        }
        Failures.start(done, () -> consensus.submit(keyspace, KeyCommand.read(key, Optional.empty()), deadline, done));
    }

    /** Empty if the key was never written. */
    private Optional<Scanned> recordOf(byte[] key, KeyOutcome outcome) {
        Optional<byte[]> record = Consensus.leastStateOf(outcome.seen())
                .map(versioning::encode)
                .map(whole -> start.isKeysOnly() ? versioning.outline(whole) : whole);
        bytes += record.map(found -> found.length).orElse(0);
        return record.map(found -> new Scanned(key, found, outcome.receipt(), true));
    }

    private void endEarly() {
        byte[] last = page.items().get(next - 1).key();
        completion.onResult(new Chunk<>(decided, Optional.of(start.at(Token.of(last), last))));
    }

    private int leftMillis() {
        return (int) TimeUnit.NANOSECONDS.toMillis(deadline.endNanos() - node.now());
    }
}
