package io.annulus.replication.consensus.expiry;

import io.annulus.replication.consensus.lease.Claims;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.MaxTtl;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.replica.BallotFloors;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.consensus.KeyBallot;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.consensus.Votes;
import io.annulus.spi.runtime.HybridClock;
import io.annulus.spi.storage.DeadKeys;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.spi.version.RecordFormat;

/**
 * The dead keys of one keyspace with a greatest TTL. Promises go with their records, so each step of the cutoff first raises the floor of ballots to
 * the highest earlier promise. A step is planned a moment ahead, which keeps that floor below the rounds in flight. Owned by the event loop.
 */
final class Cutoff implements DeadKeys {

    private record Step(long cutoffMillis, long ballot, long plannedNanos) {}

    private static final long REPORT_MILLIS = 60_000;

    private final NodeContext node;
    private final RecordFormat records;
    private final BallotFloors floors;
    private final KeyspaceState keyspace;
    private final MaxTtl maxTtl;
    private final SteadyTime time;
    private Step next = new Step(NO_CUTOFF, 0, 0);
    private long onTimeNanos;

    /** Written on the event loop, read by the storage engine's threads. */
    private volatile long millis = NO_CUTOFF;

    Cutoff(NodeContext node, RecordFormat records, BallotFloors floors, KeyspaceState keyspace) {
        this.node = node;
        this.records = records;
        this.floors = floors;
        this.keyspace = keyspace;
        this.maxTtl = keyspace.rules().maxTtl().highest();
        this.time = new SteadyTime(node, maxTtl);
        this.onTimeNanos = node.now();
    }

    void tick() {
        time.tick();
        long due = dueMillis();
        millis = Math.min(millis, due);
        if (due != next.cutoffMillis()) {
            next = new Step(due, floors.highest(keyspace.name()), node.now());
        } else if (millis < due && node.millisSince(next.plannedNanos()) >= Votes.PHASE_MILLIS) {
            floors.raiseWithinReservation(keyspace.name(), next.ballot());
            millis = due;
        }
        if (due >= maxTtl.cutoffMillis(time.estimateMillis(), node.time().toleranceMillis())) {
            onTimeNanos = node.now();
        }
    }

    /** Whether a step has been overdue for a minute, by the best guess of the time. */
    boolean isStalled() {
        return node.millisSince(onTimeNanos) >= REPORT_MILLIS;
    }

    void close() {
        keyspace.table().leaveOut(NONE);
    }

    boolean isDeadAfterNextStep(byte[] key, byte[] record) {
        return isDead(key, record, next.cutoffMillis());
    }

    private long dueMillis() {
        return maxTtl.cutoffMillis(time.dropMillis(), node.time().toleranceMillis());
    }

    @Override
    public long cutoffMillis() {
        return millis;
    }

    @Override
    public long exactCutoffMillis() {
        return Math.min(millis, dueMillis());
    }

    @Override
    public long dateMillis(byte[] key, byte[] record) {
        try {
            if (keyspace.hasAcceptors()) {
                return Claims.isLeaseKey(key)
                        ? NEVER
                        : Math.max(lastRoundMillis(records.decode(record)), writtenMillis(record));
            }
            records.verify(record);
            return writtenMillis(record);
        } catch (CorruptRecordException e) {
            // Whoever reads it reports the corruption.
            return NEVER;
        }
    }

    /** A value that outlives the limit is never dropped, however it got into the table. */
    private long writtenMillis(byte[] record) {
        long timestamp = records.head(record).timestamp();
        return records.isTombstone(record) || maxTtl.allows(timestamp, records.expiryMillis(record))
                ? HybridClock.millisOf(timestamp)
                : NEVER;
    }

    /**
     * A round also overrules the undecided proposals before it, which may be much younger than its value. A round that accepted a value again ran before
     * the value's expiry. The time of an open promise on top of a value is unknown, so that is left to the next round or to the purge.
     */
    private static long lastRoundMillis(AcceptorState state) {
        KeyValue value = state.value();
        if (!state.accepted().equals(KeyBallot.NONE) && !state.promised().equals(state.accepted())) {
            return NEVER;
        }
        return state.accepted().number() > value.version()
                ? value.expiryMillis()
                : HybridClock.millisOf(value.timestamp());
    }
}
