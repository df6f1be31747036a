package io.annulus.storage.disk;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The usable space of a file system. The commit log asks for it before every batch, so a result is reused briefly while there is so much
 * space that writes cannot fill it in that time. Any thread.
 */
final class FreeSpace {

    static final long AMPLE_BYTES = 4L << 30;
    static final long REUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private record Sample(long bytes, long nanos) {}

    private final LongSupplier usableBytes;
    private final LongSupplier nanos;

    /** Replaced by whichever thread last asked the file system. */
    private volatile Sample last = new Sample(0, 0);

    FreeSpace(LongSupplier usableBytes, LongSupplier nanos) {
        this.usableBytes = usableBytes;
        this.nanos = nanos;
    }

    long bytes() {
        long now = nanos.getAsLong();
        Sample sample = last;
        if (sample.bytes() < AMPLE_BYTES || now - sample.nanos() >= REUSE_NANOS) {
            sample = new Sample(usableBytes.getAsLong(), now);
            last = sample;
        }
        return sample.bytes();
    }
}
