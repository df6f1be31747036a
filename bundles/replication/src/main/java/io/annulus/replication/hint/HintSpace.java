package io.annulus.replication.hint;

import java.util.function.LongSupplier;

/**
 * Saves most of the space for hints for those that a write needs to reach W. All other hints are optional, because the owners' journals
 * and anti-entropy deliver the same records. Owned by the event loop.
 */
public final class HintSpace {

    private static final long SAMPLE_NANOS = 1_000_000_000L;

    private final HintStore hints;
    private final long optionalBytes;
    private final LongSupplier disk;
    private long freeBytes;
    private long sampledNanos;

    private HintSpace(HintStore hints, long optionalBytes, LongSupplier disk) {
        this.hints = hints;
        this.optionalBytes = Math.min(optionalBytes, hints.maxBytes() / 2);
        this.disk = disk;
        this.sampledNanos = hints.time().nanos() - SAMPLE_NANOS;
    }

    /**
     * Also makes the store respect the free space of its disk.
     *
     * @param disk gives the free bytes, or 0 if they are unknown; a disk that is really full refuses hints by itself
     */
    public static HintSpace limit(HintStore hints, long optionalBytes, LongSupplier disk) {
        HintSpace space = new HintSpace(hints, optionalBytes, disk);
        hints.limitBy(space::takesNeeded);
        return space;
    }

    boolean takesOptional(int bytes) {
        return hints.fits(bytes, optionalBytes);
    }

    /** Hints leave as much free as they take, so that they cannot stop the writes of the node's own keys. */
    private boolean takesNeeded(int bytes) {
        if (takesOptional(bytes)) {
            return true;
        }
        if (hints.time().nanos() - sampledNanos >= SAMPLE_NANOS) {
            sampledNanos = hints.time().nanos();
            freeBytes = disk.getAsLong();
        }
        return freeBytes == 0 || hints.fits(bytes, freeBytes);
    }
}
