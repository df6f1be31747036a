package io.annulus.storage.memory;

import io.annulus.storage.file.Directory;
import io.annulus.storage.log.LogSegment;
import io.annulus.storage.log.SegmentType;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;

/** Commit log segments that keep nothing, because only a recovery reads the log and a node in memory never recovers. */
public record DiscardedSegments(int maxBatchBytes) implements SegmentType {

    @Override
    public String suffix() {
        return ".discarded";
    }

    @Override
    public int clearedBytes() {
        return 0;
    }

    @Override
    public LogSegment begin(Directory folder) {
        return new Segment();
    }

    private static final class Segment implements LogSegment {
        @Override
        public LZ4Compressor compressor() {
            return LZ4Factory.safeInstance().fastCompressor();
        }

        @Override
        public void append(byte[] batch, int length) {}

        @Override
        public void sync() {}

        @Override
        public boolean isRecyclable() {
            return false;
        }

        @Override
        public void clear(Directory spare) {}

        @Override
        public void close() {}
    }
}
