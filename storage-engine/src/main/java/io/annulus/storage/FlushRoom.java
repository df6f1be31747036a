package io.annulus.storage;

import io.annulus.storage.file.ScarceException;

/**
 * Holds back a flush that did not fit until there is more space, because each attempt fills the disk for a moment. Only an attempt shows
 * how well memtables compress, so the first is always made. Owned by the store thread.
 */
final class FlushRoom {
    /** Retries come once a second. The failure may have had another cause, so they are not held back for ever. */
    private static final int MOST_SKIPPED = 60;

    private long triedBytes;
    private long neededBytes;
    private int skipsLeft;
    private String cause = "";

    /** Repeats the last failure, unless another attempt is worthwhile. */
    void require(long usableBytes) throws ScarceException {
        if (skipsLeft > 0 && usableBytes < neededBytes) {
            skipsLeft--;
            throw new ScarceException(cause, null);
        }
        skipsLeft = 0;
        triedBytes = usableBytes;
    }

    void failed(FlushJob job, ScarceException failure) {
        long bytes = job.bytes();
        neededBytes = triedBytes < bytes ? Math.min(bytes, triedBytes + triedBytes / 8 + 1) : 0;
        skipsLeft = MOST_SKIPPED;
        cause = failure.getMessage();
    }
}
