package io.annulus.replication.hint;

import io.annulus.api.runtime.Completion;
import io.annulus.api.runtime.HybridClock;
import io.annulus.api.storage.StorageFullException;
import io.annulus.api.storage.SystemStore;
import io.annulus.api.version.CorruptRecordException;
import io.annulus.replication.context.Retention;
import io.annulus.spi.repair.StaleCheck;
import io.annulus.spi.version.RecordFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Remembers that some hints may be older than their timestamps. If such a value reached no owner, the write that replaces it can have an
 * earlier timestamp, so the purge horizon would not cover it. One span of time stands for all these hints until the node has none left.
 * Owned by the event loop.
 *
 * <p>Value {@code hints-ahead} of the system store, big endian: i64 the earliest wall time at which one was stored, i64 a wall time that
 * none of their timestamps exceeds. Without such hints they are the greatest i64 and 0.
 */
public final class HintsAhead implements HintStore.Gate {
    private static final String NAME = "hints-ahead";
    private static final long MOST_WAITING_BYTES = 16L << 20;

    /** A horizon allows this part of {@code tombstone.hours} for clock differences. */
    private static final int MARGIN_PARTS = 20;

    /** The setting may be lowered to this while the node is away. */
    private static final long LEAST_KEEP_MILLIS = TimeUnit.HOURS.toMillis(48);

    /** A smaller correction is not worth a write. */
    private static final long CORRECTION_MILLIS = 1_000;

    private record Span(long fromMillis, long toMillis) {
        static final Span NONE = new Span(Long.MAX_VALUE, 0);

        boolean covers(Span other) {
            return fromMillis <= other.fromMillis && other.toMillis <= toMillis;
        }
    }

    private record Waiting(int bytes, Runnable append, Consumer<Throwable> refuse) {}

    private final SystemStore system;
    private final RecordFormat versioning;
    private final Retention retention;
    private final LongSupplier ringMillis;
    private final List<Waiting> waiting = new ArrayList<>();
    private long waitingBytes;
    private Span stored;
    private Span wanted;
    private boolean isWriting;

    /** Whether the span includes hints of an earlier incarnation. */
    private boolean isInherited;

    /** @param ringMillis a wall time that the ring has reached, whatever this node's clock says */
    public HintsAhead(SystemStore system, RecordFormat versioning, Retention retention, LongSupplier ringMillis) {
        this.system = system;
        this.versioning = versioning;
        this.retention = retention;
        this.ringMillis = ringMillis;
        this.stored = system.read(NAME)
                .map(ByteBuffer::wrap)
                .map(value -> new Span(value.getLong(), value.getLong()))
                .orElse(Span.NONE);
        this.wanted = stored;
        this.isInherited = !stored.equals(Span.NONE);
    }

    /** A hint that is ahead waits until a span that covers it is on disk. */
    @Override
    public void pass(byte[] record, Runnable append, Consumer<Throwable> refuse) {
        Span span;
        try {
            span = new Span(
                    ringMillis.getAsLong(),
                    HybridClock.millisOf(versioning.head(record).timestamp()));
        } catch (CorruptRecordException e) {
            refuse.accept(e);
            return;
        }
        long keepMillis = retention.keepMillis() == 0 ? LEAST_KEEP_MILLIS : retention.keepMillis();
        long marginMillis = Math.min(LEAST_KEEP_MILLIS, keepMillis) / MARGIN_PARTS;
        if (span.toMillis - span.fromMillis <= marginMillis || stored.covers(span)) {
            append.run();
        } else if (waitingBytes > 0 && waitingBytes + record.length > MOST_WAITING_BYTES) {
            refuse.accept(new StorageFullException(
                    waitingBytes + " bytes of hints are waiting for the disk. The hint was not stored; retry."));
        } else {
            // The margin saves a write for each of the next hints from the same clock.
            wanted = new Span(
                    Math.min(wanted.fromMillis, span.fromMillis),
                    Math.max(wanted.toMillis, span.toMillis + marginMillis));
            waitingBytes += record.length;
            waiting.add(new Waiting(record.length, append, refuse));
            write();
        }
    }

    /** The earliest wall time at which a hinted value with this timestamp may have been written. */
    public long earliestMillis(long timestamp) {
        long millis = HybridClock.millisOf(timestamp);
        return millis <= stored.toMillis ? Math.min(millis, stored.fromMillis) : millis;
    }

    /** A horizon that has reached the span covers all of it. */
    public StaleCheck widen(StaleCheck check) {
        return check.horizonMillis() < stored.fromMillis
                ? check
                : new StaleCheck(versioning, check.nowMillis(), Math.max(check.horizonMillis(), stored.toMillis));
    }

    /**
     * The ring has confirmed this node's clock. Hints that this incarnation has stored are no older than its start, whatever downtime
     * preceded that.
     */
    public void startedAt(long millis) {
        if (canBeCorrected() && stored.fromMillis < millis - CORRECTION_MILLIS) {
            stored = new Span(millis, stored.toMillis);
            wanted = stored;
            write();
        }
    }

    /** Whether {@link #startedAt} can have an effect. Usually no hint is ahead. */
    public boolean canBeCorrected() {
        return !isInherited && !isWriting && !stored.equals(Span.NONE);
    }

    /** The node has no hints. If the write fails, the next incarnation repeats it. */
    public void emptied() {
        if (!isWriting && !wanted.equals(Span.NONE)) {
            isInherited = false;
            stored = Span.NONE;
            wanted = Span.NONE;
            write();
        }
    }

    private void write() {
        if (isWriting) {
            return;
        }
        isWriting = true;
        Span span = wanted;
        List<Waiting> covered = List.copyOf(waiting);
        waiting.clear();
        system.write(
                NAME,
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(span.fromMillis)
                        .putLong(span.toMillis)
                        .array(),
                Completion.of(
                        name -> {
                            stored = span;
                            written(covered, hint -> hint.append.run());
                        },
                        failure -> written(covered, hint -> hint.refuse.accept(failure))));
    }

    private void written(List<Waiting> covered, Consumer<Waiting> proceed) {
        isWriting = false;
        covered.forEach(hint -> waitingBytes -= hint.bytes);
        covered.forEach(proceed);
        if (!waiting.isEmpty()) {
            write();
        }
    }
}
