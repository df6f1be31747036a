package io.annulus.storage.disk;

import io.annulus.storage.file.Directory;
import io.annulus.storage.file.ScarceException;
import io.annulus.storage.log.LogSegment;
import io.annulus.storage.log.SegmentType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Segments that are Chronicle queues; they are begun on the log thread. */
final class ChronicleSegments implements SegmentType {

    /** Ends the names of the files of a queue. */
    static final String SUFFIX = ".cq4";

    /** A quarter of a block of 64 MiB is what an excerpt may take, less something for its header. */
    static final int MAX_BATCH_BYTES = (16 << 20) - (64 << 10);

    private static final int CHUNK_BYTES = 64 << 10;

    private final Syncer syncer;

    /** By folder name: the segments that this process wrote. The log thread changes it, and any thread reads it. */
    private final Map<String, LongSupplier> allocated = new ConcurrentHashMap<>();

    private boolean isPrepared;

    /**
     * The segments of a data directory.
     *
     * @param syncer makes what was written durable
     */
    ChronicleSegments(Syncer syncer) {
        this.syncer = syncer;
    }

    @Override
    public int maxBatchBytes() {
        return MAX_BATCH_BYTES;
    }

    @Override
    public int clearedBytes() {
        return ChronicleSegment.CLEARED_BYTES;
    }

    @Override
    public String suffix() {
        return SUFFIX;
    }

    @Override
    public LogSegment begin(Directory folder) throws IOException {
        if (!isPrepared) {
            ChronicleRuntime.prepare();
            isPrepared = true;
        }
        try {
            Path path = Path.of(folder.path());
            allocated.keySet().removeIf(name -> Files.notExists(path.resolveSibling(name)));
            // Until the segment exists, so that nobody opens its file and thereby releases Chronicle's locks.
            allocated.put(path.getFileName().toString(), () -> 0);
            ChronicleSegment segment = new ChronicleSegment(path, syncer, System::currentTimeMillis);
            allocated.put(path.getFileName().toString(), segment.allocatedBytes());
            return segment;
        } catch (IOException | RuntimeException e) {
            if (Scarcity.isLack(e)) {
                throw new ScarceException("cannot create " + folder.path() + ": " + e.getMessage(), e);
            }
            throw e;
        }
    }

    /** The bytes that a sparse file of a queue takes. Java cannot ask for them, so the zeros at the end of an old file count as a hole. */
    long allocatedBytes(Path file, long size) throws IOException {
        if (!file.toString().endsWith(SUFFIX)) {
            // Only the first page of the metadata is written.
            return Math.min(size, 1);
        }
        LongSupplier known = allocated.get(file.getParent().getFileName().toString());
        if (known != null) {
            return known.getAsLong();
        }
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        ByteBuffer zeros = ByteBuffer.allocate(CHUNK_BYTES);
        try (FileChannel channel = FileChannel.open(file)) {
            for (long end = size; end > 0; end -= CHUNK_BYTES) {
                channel.read(chunk.clear(), Math.max(0, end - CHUNK_BYTES));
                if (!chunk.flip().equals(zeros.limit(chunk.limit()))) {
                    return end;
                }
            }
            return 0;
        }
    }
}
