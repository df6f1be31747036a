package io.annulus.storage.log;

import io.annulus.storage.file.Directory;
import io.annulus.storage.file.HeldDirectory;
import io.annulus.storage.file.NotDeletedException;
import java.io.IOException;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The folders of flushed segments that wait to be overwritten as new ones, whose syncs then allocate no blocks.
 *
 * <p>Only segments that this process wrote are kept. The manifest covers their numbers, which are therefore never used again, so their
 * frames fail the checksum of every later segment. Any other spare folder may be half prepared, and is deleted.
 *
 * <p>The store thread adds spares; the log thread takes and drops them.
 */
final class SpareSegments {

    /** One is enough while flushes keep up; the second covers a flush that ends late. */
    static final int LIMIT = 2;

    private static final String PREFIX = "spare-";

    private final Directory log;
    private final Map<String, LogSegment> candidates = new ConcurrentHashMap<>();
    private final Queue<String> ready = new ConcurrentLinkedQueue<>();

    SpareSegments(Directory log) {
        this.log = log;
    }

    /** Notes a new segment, which may be kept once it is flushed. */
    void begun(String name, LogSegment segment) {
        candidates.put(name, segment);
    }

    /** Durably turns a flushed segment into a spare; false if the caller must delete it instead. */
    synchronized boolean keep(String name) throws IOException {
        LogSegment segment = candidates.remove(name);
        String spare = PREFIX + name;
        if (segment == null || ready.size() >= LIMIT || !segment.isRecyclable() || !move(name, spare)) {
            return false;
        }
        try {
            // Only after the move is durable: under its number, a cleared segment would look corrupt.
            segment.clear(log.sub(spare));
        } catch (IOException e) {
            // The segment is gone all the same. Its file is deleted as a leftover, which reports a lasting fault.
            return true;
        }
        ready.add(spare);
        return true;
    }

    /** Durably gives a spare the name of a new segment; false if there is none. */
    boolean take(String name) throws IOException {
        String spare = ready.peek();
        if (spare == null) {
            return false;
        }
        boolean isMoved = move(spare, name);
        // Not before the move, or the store thread could delete it as a leftover.
        ready.remove();
        return isMoved;
    }

    /** Deletes all spares, and keeps none of the segments that exist now. */
    synchronized void drop() throws NotDeletedException {
        candidates.clear();
        ready.clear();
        deleteLeftovers();
    }

    /** Deletes the spare folders that will not be used. Needs no sync, because recovery ignores them. */
    synchronized void deleteLeftovers() throws NotDeletedException {
        try {
            for (String name : log.list()) {
                if (name.startsWith(PREFIX) && !ready.contains(name)) {
                    SegmentFolders.delete(log, name);
                }
            }
        } catch (IOException e) {
            throw new NotDeletedException(log.path() + "/" + PREFIX + "*", e);
        }
    }

    private boolean move(String from, String to) throws IOException {
        if (log.isDirectory(to) || !log.sub(from).foreign().isEmpty()) {
            return false;
        }
        try (HeldDirectory held = log.hold()) {
            try {
                log.rename(from, to);
            } catch (IOException e) {
                // Nothing changed. The caller deletes or creates the folder instead, which reports a lasting fault.
                return false;
            }
            held.sync();
        }
        return true;
    }
}
