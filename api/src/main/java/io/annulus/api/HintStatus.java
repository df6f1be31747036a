package io.annulus.api;

/**
 * Statistics of hints: records that a node stores for owners that missed a write.
 *
 * @param records their number; hints of one key count separately until the next recount
 * @param bytes the size of their keys and records
 * @param oldestMillis an upper bound on the age of undelivered hints; 0 if there are none, and {@link Long#MAX_VALUE} while some may remain
 *     from before the node's restart
 */
public record HintStatus(long records, long bytes, long oldestMillis) {

    /** No hints. */
    public static final HintStatus NONE = new HintStatus(0, 0, 0);

    /** Combines these statistics with others. */
    public HintStatus with(HintStatus other) {
        return new HintStatus(records + other.records, bytes + other.bytes, Math.max(oldestMillis, other.oldestMillis));
    }
}
