package io.annulus.spi.loop;

import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * The one budget for the background work of a node. A job works in slices: it waits for {@link #restNanos}, and reports the slice to {@link #spend}.
 * Owned by the event loop.
 *
 * <p>Without clients there is no limit. With them, all jobs share a rate that rises while they use it, and halves when clients wait, as in LEDBAT
 * (RFC 6817). Each job may use its guaranteed rate whatever the other jobs do. Clients that are far behind borrow most of it, for a minute at most.
 */
public final class Budget {
    /** What a record costs beside its bytes. */
    public static final int RECORD_BYTES = 128;

    /** What a record costs beside its bytes if it is looked up or sent by itself. */
    public static final int LOOKUP_BYTES = 512;

    private static final long MIB = 1 << 20;
    private static final long SECOND = 1_000_000_000;
    private static final long PERIOD_NANOS = SECOND / 10;
    private static final long WAIT_NANOS = 5_000_000;

    /** Clients wait if more than one request in so many was queued for {@link #WAIT_NANOS}. */
    private static final int RARE = 50;

    /** The part of all rates that jobs keep during a {@link Loan}. */
    private static final double KEPT = 0.125;

    /** A loan adds no more to the time for paying off an account, so that other nodes' requests for large slices do not time out. */
    private static final long LENT_REST_NANOS = SECOND / 4;

    private static final double LEAST_RATE = 4 * MIB;
    private static final double GROWTH = 1.15;
    private static final int SLICES_PER_SECOND = 200;
    private static final int LEAST_SLICE_BYTES = 64 << 10;
    private static final long DEBT_NANOS = 5 * SECOND;

    /** A debt that keeps more of itself from one look to the next would last for over four minutes. */
    private static final double LASTING = 0.98;

    private static final int MOST_DOUBLINGS = 5;

    /** The kinds of background work, with their guaranteed MiB/s. */
    public enum Job {
        STREAMING(8),
        HINTS(4),
        JOURNAL(4),
        ANTI_ENTROPY(2),
        SCRUB(2),
        PURGE(2),
        /** Backups and exports. A client's iteration only counts here. */
        SCANS(8),
        LINKS(8),
        COMPACTION(16);

        private final long bytesPerSecond;

        Job(int mibPerSecond) {
            this.bytesPerSecond = mibPerSecond * MIB;
        }

        public long guaranteedBytesPerSecond() {
            return bytesPerSecond;
        }
    }

    /** Bytes that were spent and are paid off at a rate. */
    private final class Account {
        private double rate;
        private double unpaid;
        private long paidNanos;

        Account(double rate) {
            this.rate = rate;
        }

        long restNanos(long now) {
            double part = keptPart(now);
            unpaid = Math.max(0, unpaid - Math.max(0, now - paidNanos) * part * rate / SECOND);
            paidNanos = now;
            double usualNanos = unpaid * SECOND / rate;
            return (long) Math.ceil(Math.min(usualNanos / part, usualNanos + LENT_REST_NANOS));
        }

        /** What was allowed by the other account must not add up to a long pause. */
        void spend(long now, long bytes) {
            restNanos(now);
            unpaid = Math.min(unpaid + bytes, Math.max(unpaid, rate / 4 + bytes));
        }
    }

    private final class Share {
        private final Account account;
        private int doublings;
        private long debt;
        private long debtNanos;
        private boolean wasHeldBack;

        Share(Job job) {
            this.account = new Account(job.bytesPerSecond);
        }
    }

    private record Slowdown(long delayNanos, long sinceNanos) {}

    private final LongSupplier nanos;
    private final Account shared = new Account(LEAST_RATE);
    private final Map<Job, Share> shares = new EnumMap<>(Job.class);
    private final Loan loan = new Loan();
    private boolean wasDiskLate;
    private boolean hasClients;
    private long clientNanos;
    private long periodNanos;
    private long requests;
    private long waits;
    private long spent;

    /** Written on the event loop, read by any thread. */
    private volatile Slowdown slowdown = new Slowdown(0, 0);

    /** Written on the event loop, read by any thread. */
    private volatile OptionalLong waitedNanos = OptionalLong.empty();

    /** @param nanos the monotonic clock */
    public Budget(LongSupplier nanos) {
        this.nanos = nanos;
        for (Job job : Job.values()) {
            shares.put(job, new Share(job));
        }
    }

    /** Some requests of clients, on this node or another, have begun after a time in queues. */
    public void noteClients(long nowNanos, long queuedNanos, int count) {
        adapt(nowNanos);
        periodNanos = hasClients ? periodNanos : nowNanos;
        hasClients = true;
        clientNanos = nowNanos;
        requests += count;
        waits += queuedNanos > WAIT_NANOS ? count : 0;
        loan.noteWait(nowNanos, queuedNanos);
    }

    /** A request has started so long after its call. Unlike for {@link #noteClients}, the time behind its own client's requests counts. */
    public void noteBacklog(long nowNanos, long queuedNanos) {
        loan.noteWait(nowNanos, queuedNanos);
    }

    /** Whether background work is running beside clients, so that {@link #noteLateDisk} would matter. */
    public boolean isContended() {
        return hasClients && spent > 0;
    }

    /** Whether clients have waited in the last second, for work that cannot ask the event loop for a turn. Any thread. */
    public boolean doClientsWait() {
        OptionalLong last = waitedNanos;
        return last.isPresent() && nanos.getAsLong() - last.getAsLong() < SECOND;
    }

    /** Reads or writes have waited long for the disk. */
    public void noteLateDisk() {
        wasDiskLate = true;
    }

    /** How long a job must wait before its next slice. */
    public long restNanos(Job job) {
        long now = nanos.getAsLong();
        adapt(now);
        Share share = shares.get(job);
        long rest = hasClients ? Math.min(shared.restNanos(now), share.account.restNanos(now)) : 0;
        share.wasHeldBack |= rest > 0;
        return rest;
    }

    /** Counts a slice. Negative bytes correct an estimate. */
    public void spend(Job job, long bytes) {
        if (hasClients) {
            long now = nanos.getAsLong();
            spent += bytes;
            shared.spend(now, bytes);
            shares.get(job).account.spend(now, bytes);
        }
    }

    /** Counts a slice, and returns {@link #restNanos}. */
    public long restAfter(Job job, long bytes) {
        spend(job, bytes);
        return restNanos(job);
    }

    /** The size of a slice, for a job that would like so many bytes. */
    public int sliceBytes(int wanted) {
        return (int) Math.min(wanted, Math.max(LEAST_SLICE_BYTES, bytesPerSecond() / SLICES_PER_SECOND));
    }

    /** The bytes per second that the jobs share, or empty without clients. Asking does not adapt the rate. */
    public OptionalLong sharedRate() {
        long now = nanos.getAsLong();
        boolean isLimited = hasClients && now - clientNanos < SECOND;
        return isLimited ? OptionalLong.of((long) (keptPart(now) * shared.rate)) : OptionalLong.empty();
    }

    private double keptPart(long now) {
        return loan.isOpen(now) ? KEPT : 1;
    }

    /** The rate that the jobs share; {@link Long#MAX_VALUE} without clients. */
    private long bytesPerSecond() {
        adapt(nanos.getAsLong());
        return hasClients ? (long) shared.rate : Long.MAX_VALUE;
    }

    /** Reports the work that a job has left. Its guaranteed rate doubles while the budget keeps it from paying that off. */
    public void noteDebt(Job job, long debt) {
        long now = nanos.getAsLong();
        Share share = shares.get(job);
        if (Math.abs(now - share.debtNanos) < DEBT_NANOS) {
            return;
        }
        if (debt < job.bytesPerSecond || !share.wasHeldBack) {
            share.doublings = Math.max(0, share.doublings - 1);
        } else if (debt > LASTING * share.debt) {
            share.doublings = Math.min(MOST_DOUBLINGS, share.doublings + 1);
        }
        share.account.rate = job.bytesPerSecond << share.doublings;
        share.debt = debt;
        share.debtNanos = now;
        share.wasHeldBack = false;
    }

    /** Has this node delay its acknowledgements of writes for the next seconds, because compaction cannot keep up with them. */
    public void slowWriters(long delayNanos) {
        slowdown = new Slowdown(delayNanos, nanos.getAsLong());
    }

    /** Any thread. */
    public long writeDelayNanos() {
        Slowdown last = slowdown;
        return last.delayNanos > 0 && nanos.getAsLong() - last.sinceNanos < DEBT_NANOS ? last.delayNanos : 0;
    }

    private void adapt(long now) {
        long elapsed = now - periodNanos;
        if (!hasClients || elapsed < PERIOD_NANOS) {
            return;
        }
        hasClients = now - clientNanos < SECOND;
        double used = (double) spent * SECOND / elapsed;
        shared.restNanos(now);
        if (waits * RARE > requests || wasDiskLate) {
            shared.rate /= 2;
            waitedNanos = OptionalLong.of(clientNanos);
        } else {
            shared.rate *= 2 * used > shared.rate ? GROWTH : 1 / GROWTH;
        }
        shared.rate = Math.max(LEAST_RATE, shared.rate);
        periodNanos = now;
        requests = 0;
        waits = 0;
        wasDiskLate = false;
        spent = 0;
    }
}
