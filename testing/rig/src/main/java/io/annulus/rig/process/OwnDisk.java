package io.annulus.rig.process;

import java.io.IOException;
import java.nio.file.Path;

/** A disk of a given size from {@link Machines#disk}. It is a tmpfs: it keeps its files through restarts, takes memory, and syncs at no cost. One thread. */
public final class OwnDisk {
    private final Namespace namespace;
    private final Path mountPoint;

    OwnDisk(Namespace namespace, Path mountPoint, long bytes) throws IOException, InterruptedException {
        this.namespace = namespace;
        this.mountPoint = mountPoint;
        namespace.run("mkdir \"$2\"; mount -t tmpfs -o size=$1 tmpfs \"$2\"", positive(bytes), mountPoint);
    }

    /** Changes the size, even while the node runs. Fails if the files would not fit. */
    public void resize(long bytes) throws IOException, InterruptedException {
        long usedBytes = root().toFile().getTotalSpace() - freeBytes();
        if (bytes < usedBytes) {
            throw new IllegalArgumentException(
                    "The files take " + usedBytes + " bytes, so the disk cannot shrink to " + bytes + ".");
        }
        namespace.run("mount --options-mode ignore -o remount,size=$1 \"$2\"", positive(bytes), mountPoint);
    }

    /** Where this JVM sees the disk. The node's files are in {@code data}. */
    public Path root() {
        return Path.of("/proc/" + namespace.holder().pid() + "/root" + mountPoint);
    }

    public long freeBytes() {
        return root().toFile().getUsableSpace();
    }

    /** A tmpfs of size 0 would have no limit. */
    private static long positive(long bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException("A disk needs at least 1 byte, but got " + bytes + ".");
        }
        return bytes;
    }
}
