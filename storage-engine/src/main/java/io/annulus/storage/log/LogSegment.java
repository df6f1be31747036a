package io.annulus.storage.log;

import io.annulus.storage.file.Directory;
import java.io.Closeable;
import java.io.IOException;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;

/**
 * A segment that is being written. Any thread appends, one at a time, each after it saw what the one before did; the log
 * thread syncs meanwhile, and closes it when none appends any more.
 */
public interface LogSegment extends Closeable {

    /** Packs records for who appends; good until the segment is closed. */
    default LZ4Compressor compressor() {
        return LZ4Factory.fastestInstance().fastCompressor();
    }

    /** Appends one batch: it survives the process, and not yet a power cut. Blocks no longer than memory does. */
    void append(byte[] batch, int length) throws IOException;

    /** Appends one batch that is to be synced for itself; may overwrite the array behind the batch. */
    default void appendToSync(byte[] batch, int length) throws IOException {
        append(batch, length);
    }

    /**
     * Makes all batches durable that were appended before it was called, and the files that hold them findable; when it
     * throws, nothing may be relied upon.
     */
    void sync() throws IOException;

    /** Whether a later segment may and should overwrite the file of this closed one; store thread. */
    boolean isRecyclable();

    /**
     * Prepares the file of this closed segment for {@link SegmentType#begin}, and durably zeroes its first
     * {@link SegmentType#clearedBytes}; store thread.
     *
     * @param spare the folder of the segment under its new name
     */
    void clear(Directory spare) throws IOException;
}
