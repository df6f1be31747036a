package io.annulus.storage.value;

import io.annulus.storage.file.Directory;
import io.annulus.storage.file.InputFile;
import io.annulus.storage.file.ScarceException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;

/**
 * Reads value files through a bounded pool of file descriptors. A read takes an idle descriptor of its file or opens one, and returns
 * it afterwards. The least recently used ones above {@link #MAX_IDLE} are closed. Any thread that may block; no I/O is done under the
 * lock.
 */
final class Descriptors {

    static final int MAX_IDLE = 32;

    private final Directory directory;

    /** The most recently used first. Guarded by this. */
    private final Deque<Idle> idle = new ArrayDeque<>();

    private record Idle(long number, InputFile file) {}

    Descriptors(Directory directory) {
        this.directory = directory;
    }

    /**
     * Fills a buffer from a position in a file.
     *
     * @throws ScarceException if the file exists but cannot be reopened, which does not mean that it is corrupt
     */
    void read(long number, long position, ByteBuffer target) throws IOException {
        InputFile file = reopen(number);
        try {
            file.read(position, target);
        } finally {
            giveBack(number, file);
        }
    }

    /** The length of a file that is opened for the first time. A lack of descriptors is a {@link ScarceException}. */
    long size(long number) throws IOException {
        InputFile file = borrow(number);
        try {
            return file.size();
        } finally {
            giveBack(number, file);
        }
    }

    /** Closes the descriptors of a file that is no longer read. */
    void close(long number) throws IOException {
        for (Optional<InputFile> file = take(number); file.isPresent(); file = take(number)) {
            file.get().close();
        }
    }

    /** A changed owner or a moved directory must not quarantine data that the node could read when it started. */
    private InputFile reopen(long number) throws IOException {
        try {
            return borrow(number);
        } catch (NoSuchFileException e) {
            requireDirectory();
            throw e;
        } catch (IOException e) {
            throw new ScarceException(e.toString(), e);
        }
    }

    private void requireDirectory() throws ScarceException {
        try {
            directory.hold().close();
        } catch (IOException e) {
            throw new ScarceException(e.toString(), e);
        }
    }

    /** If the process is out of descriptors, closes idle ones to make room, but keeps half of the pool. */
    private InputFile borrow(long number) throws IOException {
        Optional<InputFile> pooled = take(number);
        if (pooled.isPresent()) {
            return pooled.get();
        }
        for (int attempt = 0; ; attempt++) {
            try {
                return directory.open(ValueFile.fileName(number));
            } catch (ScarceException e) {
                if (attempt == MAX_IDLE || !closeOldestAbove(MAX_IDLE / 2)) {
                    throw e;
                }
            }
        }
    }

    private void giveBack(long number, InputFile file) throws ScarceException {
        synchronized (this) {
            idle.addFirst(new Idle(number, file));
        }
        closeOldestAbove(MAX_IDLE);
    }

    private synchronized Optional<InputFile> take(long number) {
        for (Iterator<Idle> all = idle.iterator(); all.hasNext(); ) {
            Idle next = all.next();
            if (next.number == number) {
                all.remove();
                return Optional.of(next.file);
            }
        }
        return Optional.empty();
    }

    private boolean closeOldestAbove(int limit) throws ScarceException {
        Idle oldest;
        synchronized (this) {
            if (idle.size() <= limit) {
                return false;
            }
            oldest = idle.removeLast();
        }
        try {
            oldest.file.close();
            return true;
        } catch (IOException e) {
            // Any other IOException would mark the file that the caller reads as corrupt.
            throw new ScarceException("cannot close " + oldest.file.name(), e);
        }
    }
}
