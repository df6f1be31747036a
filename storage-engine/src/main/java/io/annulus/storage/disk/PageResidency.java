package io.annulus.storage.disk;

import io.annulus.spi.text.EscapedLog;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells which parts of an immutable file are in the page cache. Any thread may ask until {@link #close}.
 *
 * <p>Java offers {@code mincore} only for a mapping, so the file is mapped. The mapping is never read: it adds nothing to the resident memory
 * of the process, and truncating the file cannot cause a fault.
 */
final class PageResidency implements AutoCloseable {

    /** Reports no page as resident. */
    static final PageResidency UNKNOWN = new PageResidency(List.of(), () -> {});

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(PageResidency.class));

    /** These read a cached page without any request to a device. Network and FUSE file systems may revalidate it first. */
    private static final Set<String> LOCAL_FILE_SYSTEMS = Set.of("ext4", "xfs", "btrfs");

    /** A buffer cannot exceed 2 GiB, so a larger file takes several mappings. */
    private static final int WINDOW_BYTES = 1 << 30;

    private final List<MappedByteBuffer> windows;
    private final Runnable unmap;

    private PageResidency(List<MappedByteBuffer> windows, Runnable unmap) {
        this.windows = windows;
        this.unmap = unmap;
    }

    /** Maps a file; may block. Returns {@link #UNKNOWN} if the system cannot give reliable answers for it. */
    static PageResidency of(Path path, FileChannel channel) {
        try {
            return isSupported(path) ? mapped(channel, Unmapper.find()) : UNKNOWN;
        } catch (IOException | ReflectiveOperationException | RuntimeException e) {
            LOG.debug("Cannot query the page cache for {}. The read threads load all of its blocks.", path, e);
            return UNKNOWN;
        }
    }

    /** Linux reports every page as resident to a process that may not write the file. */
    static boolean isSupported(Path path) throws IOException {
        return Files.isWritable(path)
                && LOCAL_FILE_SYSTEMS.contains(Files.getFileStore(path).type());
    }

    private static PageResidency mapped(FileChannel channel, Unmapper unmapper) throws IOException {
        List<MappedByteBuffer> windows = new ArrayList<>();
        Runnable unmap = () -> windows.forEach(unmapper::unmap);
        try {
            long size = channel.size();
            for (long start = 0; start < size; start += WINDOW_BYTES) {
                windows.add(channel.map(FileChannel.MapMode.READ_ONLY, start, Math.min(WINDOW_BYTES, size - start)));
            }
        } catch (IOException | RuntimeException e) {
            unmap.run();
            throw e;
        }
        return new PageResidency(windows, unmap);
    }

    /** Whether the whole range is in the page cache. False for a range that crosses the end of a mapping. */
    boolean contains(long position, int length) {
        long number = position / WINDOW_BYTES;
        if (number >= windows.size()) {
            return false;
        }
        MappedByteBuffer window = windows.get((int) number);
        int offset = (int) (position % WINDOW_BYTES);
        try {
            return length <= window.capacity() - offset
                    && window.slice(offset, length).isLoaded();
        } catch (Exception e) {
            // isLoaded throws an undeclared IOException if mincore fails. A read thread then reads the range.
            return false;
        }
    }

    @Override
    public void close() {
        unmap.run();
    }

    /** Unmaps without waiting for the garbage collector, because a mapping keeps the disk space of a deleted file in use. */
    private record Unmapper(Object unsafe, Method invokeCleaner) {

        static Unmapper find() throws ReflectiveOperationException {
            Class<?> type = Class.forName("sun.misc.Unsafe", true, ClassLoader.getPlatformClassLoader());
            Field instance = type.getDeclaredField("theUnsafe");
            instance.setAccessible(true);
            return new Unmapper(instance.get(null), type.getMethod("invokeCleaner", ByteBuffer.class));
        }

        void unmap(MappedByteBuffer buffer) {
            try {
                invokeCleaner.invoke(unsafe, buffer);
            } catch (ReflectiveOperationException e) {
                LOG.warn(
                        "Cannot unmap an SSTable. If it is deleted, its space stays in use until a garbage collection.",
                        e);
            }
        }
    }
}
