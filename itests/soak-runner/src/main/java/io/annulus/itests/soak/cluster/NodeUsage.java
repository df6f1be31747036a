package io.annulus.itests.soak.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.itests.soak.check.Resource;
import io.annulus.rig.process.ProcFs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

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
                (double) list("fd").size(),
                Resource.THREADS,
                (double) list("task").size(),
                Resource.RESIDENT,
                ProcFs.memoryMib(pid, "VmRSS"),
                Resource.DISK,
                bytesOf(files.toFile()) / Resource.MIB));
    }

    /** How long the event loop has been runnable without a core. Empty once it has ended. */
    Optional<Long> loopWaitMillis() throws IOException {
        return read(loop.resolve("schedstat"))
                .map(line -> TimeUnit.NANOSECONDS.toMillis(Long.parseLong(line.split(" ")[1])));
    }

    private Path loopThread() throws IOException {
        for (Path thread : list("task")) {
            if (read(thread.resolve("comm")).equals(Optional.of("kv-loop\n"))) {
                return thread;
            }
        }
        throw new IOException("Process " + pid + " has no thread kv-loop.");
    }

    private List<Path> list(String folder) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/proc/" + pid, folder))) {
            return entries.toList();
        }
    }

    private static Optional<String> read(Path ofThread) throws IOException {
        try {
            return Optional.of(new String(Files.readAllBytes(ofThread), UTF_8));
        } catch (IOException e) {
            if (Files.exists(ofThread)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** A file that the node deletes meanwhile counts as empty. */
    private static long bytesOf(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(NodeUsage::bytesOf).sum();
    }
}
