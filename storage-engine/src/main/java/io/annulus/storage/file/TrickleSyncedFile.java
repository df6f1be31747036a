package io.annulus.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Syncs a large file at intervals while it is written, as Cassandra's {@code trickle_fsync} does. A single sync at the end would occupy the
 * disk for so long that the commit log, and with it every write, stalls. After an exception the file must be discarded. One thread.
 */
public final class TrickleSyncedFile implements OutputFile {

    static final int INTERVAL_BYTES = 2 << 20;

    private final OutputFile file;
    private long unsyncedBytes;
    private long sizeBytes;

    public TrickleSyncedFile(OutputFile file) {
        this.file = file;
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        if (unsyncedBytes >= INTERVAL_BYTES) {
            sync();
        }
        unsyncedBytes += bytes.remaining();
        sizeBytes += bytes.remaining();
        file.write(bytes);
    }

    /** The bytes written so far. */
    public long sizeBytes() {
        return sizeBytes;
    }

    @Override
    public void sync() throws IOException {
        file.sync();
        unsyncedBytes = 0;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
