package io.annulus.repair.sync;

import io.annulus.repair.RepairEnvironment;
import io.annulus.support.scan.Pacer;

/** The state that the range transfers of one job share: their requests, their rate limit and the bytes received. Owned by the event loop. */
public final class Copier {

    /** Epoch of one that may copy under any ring, since no movement waits for it. */
    public static final long UPKEEP = 0;

    private static final int LEAST_PAGE_BYTES = 1024;
    private static final int SMALL_PAGE_BYTES = 64 << 10;
    /** What a request costs in the budget beside its records. */
    private static final int REQUEST_BYTES = 16 << 10;

    /** The round trip up to which {@code parallel.ranges} holds as it is. */
    private static final long NEAR_NANOS = 5_000_000;

    private static final int MOST_PARALLEL_RANGES = 64;

    /** So many times more transfers run once as many batches in a row have filled less than that part of their page. */
    private static final int LIGHT_FACTOR = 4;

    private static final Pacer.Rest REST = Pacer.Rest.times(9, 1_000_000_000);

    /** Between arcs that are in step: there are hundreds of them, and they cost others little. */
    private static final Pacer.Rest SHORT_REST = Pacer.Rest.times(9, 100_000_000);

    private final RepairEnvironment environment;
    private final RepairRequests asking;
    private final Pacer pacer;
    private final long epoch;
    private long bytes;
    private long bytesRead;
    private int lightPages;
    private long shortestNanos = Long.MAX_VALUE;

    /**
     * A copier that has taken nothing yet.
     *
     * @param epoch least epoch of a ring whose owners may be copied from
     * @param bytes taken in former lives
     */
    public Copier(RepairEnvironment environment, RepairRequests asking, Pacer pacer, long epoch, long bytes) {
        this.environment = environment;
        this.asking = asking;
        this.pacer = pacer;
        this.epoch = epoch;
        this.bytes = bytes;
    }

    /** A copier for another undertaking, which shares the rate limit of this one. */
    public Copier under(long otherEpoch) {
        return new Copier(environment, asking, pacer, otherEpoch, 0);
    }

    public RepairEnvironment environment() {
        return environment;
    }

    public RepairRequests asking() {
        return asking;
    }

    public Pacer pacer() {
        return pacer;
    }

    public long epoch() {
        return epoch;
    }

    /** Bytes taken, in former lives as well. */
    public long bytes() {
        return bytes;
    }

    /**
     * Goes on after a request: at once where new owners are waited for. Whoever heals or compares leaves nine tenths of the time to others, however
     * long a request takes. While clients wait, the budget alone sets the pace.
     */
    public void rest(long beganNanos, Runnable next) {
        rest(beganNanos, true, next);
    }

    /** @param hasCopied whether records came, or were read; otherwise the rest is short */
    public void rest(long beganNanos, boolean hasCopied, Runnable next) {
        if (epoch == UPKEEP && environment.loop().background().doClientsWait()) {
            // The request has mostly waited for the budget. A rest on top would take the guaranteed rate away.
            pacer.spend(REQUEST_BYTES);
            environment.loop().executeInBackground(next);
        } else if (epoch == UPKEEP) {
            pacer.rest(beganNanos, hasCopied ? REST : SHORT_REST, next);
        } else {
            next.run();
        }
    }

    /** Charges a page that is about to be read, and returns how large it may be. */
    public int chargePage() {
        int page = pageBytes();
        pacer.charge(page);
        return page;
    }

    /** How large the next page may be: no more than comes in a second. */
    int pageBytes() {
        long most = Math.min(pacer.sliceBytes(Integer.MAX_VALUE), Math.max(LEAST_PAGE_BYTES, pacer.bytesPerSecond()));
        return (int)
                Math.min(Math.min(environment.config().pageBytes(), most), epoch == UPKEEP ? SMALL_PAGE_BYTES : most);
    }

    /** Counts bytes that were read from this node's own tables. */
    public void read(long ownBytes) {
        bytesRead += ownBytes;
        pacer.spend(ownBytes);
    }

    /** What was read from this node's own tables since it started. */
    public long bytesRead() {
        return bytesRead;
    }

    /** Notes how long a source took to reply. */
    void answeredAfter(long nanos) {
        shortestNanos = Math.min(shortestNanos, nanos);
    }

    /** How many ranges to stream at a time. On a long link most of them only wait, so the number follows the shortest round trip. It is also higher for small keyspaces. */
    public int parallelRanges() {
        long factor = shortestNanos == Long.MAX_VALUE ? 1 : Math.max(1, shortestNanos / NEAR_NANOS);
        factor = Math.max(factor, lightPages >= LIGHT_FACTOR ? LIGHT_FACTOR : 1);
        return (int)
                Math.min(MOST_PARALLEL_RANGES, factor * environment.config().parallelRanges());
    }

    /** Notes how full a page was. */
    void filled(boolean isBatch, long pageBytes, int maxBytes) {
        lightPages = isBatch && pageBytes * LIGHT_FACTOR < maxBytes ? Math.min(LIGHT_FACTOR, lightPages + 1) : 0;
    }

    /** A page has come. */
    public void took(long pageBytes, int charged) {
        pacer.charge(pageBytes - charged);
        bytes += pageBytes;
    }
}
