package io.annulus.itests.soak.cluster;

import io.annulus.itests.soak.check.Resource;
import io.annulus.rig.process.Directories;
import io.annulus.rig.process.ProcFs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** What Linux reports about the process of a node. Any thread. */
final class NodeUsage {
    private final long pid;
    private final Path loop;

    NodeUsage(long pid) throws IOException {
        this.pid = pid;
        loop = loopThread();
    }

    long pid() {
        return pid;
    }

    /** All resources but the heap. */
    Map<Resource, Double> measure(Path files) throws IOException {
        return new EnumMap<>(Map.of(
                Resource.DESCRIPTORS,
                (double) ProcFs.list(pid, "fd").size(),
                Resource.THREADS,
                (double) ProcFs.list(pid, "task").size(),
                Resource.RESIDENT,
                ProcFs.memoryMib(pid, "VmRSS"),
                Resource.DISK,
                Directories.sizeOf(files.toFile()) / Resource.MIB));
    }

    /** How long the event loop has been runnable without a core. Empty once it has ended. */
    Optional<Long> loopWaitMillis() throws IOException {
        return ProcFs.readOfThread(loop.resolve("schedstat"))
                .map(line -> TimeUnit.NANOSECONDS.toMillis(Long.parseLong(line.split(" ")[1])));
    }

    private Path loopThread() throws IOException {
        for (Path thread : ProcFs.list(pid, "task")) {
            if (ProcFs.readOfThread(thread.resolve("comm")).equals(Optional.of("kv-loop\n"))) {
                return thread;
            }
        }
        throw new IOException("Process " + pid + " has no thread kv-loop.");
    }
}
