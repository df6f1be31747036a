package io.annulus.storage.value;

import io.annulus.api.storage.Compression;
import io.annulus.storage.file.CompressionBackoff;
import io.annulus.storage.merge.StoredEntry;

/** Stops compressing the large records of a table while they do not compress. One writer at a time. */
public final class ValueCompression {
    private static final int FAILURES_BEFORE_SAMPLING = 16;
    private static final int SKIPS_PER_SAMPLE = 31;

    private final CompressionBackoff backoff = new CompressionBackoff(FAILURES_BEFORE_SAMPLING, SKIPS_PER_SAMPLE);

    /** Set by the writer, read by the event loop. */
    private volatile boolean isSkipping;

    /** The compression for the next record. */
    public Compression next(Compression configured) {
        isSkipping = !backoff.shouldTry();
        return isSkipping ? Compression.NONE : configured;
    }

    /** Learns from the entry that was written after {@link #next}, which is still in memory. */
    public void written(StoredEntry entry) {
        if (!isSkipping && entry.pointer().isPresent()) {
            backoff.tried(
                    entry.pointer().get().length() < ValueFormat.frameBytes(entry.place(), entry.record().length));
        }
    }

    /** Whether the last record was written without an attempt; any thread. */
    public boolean isSkipping() {
        return isSkipping;
    }
}
