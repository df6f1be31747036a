package io.annulus.benchmarks.harness;

import io.annulus.rig.process.ProcFs;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What this process takes of a Linux machine. */
public final class Machine {

    private Machine() {}

    /** The bytes that remain after a full collection. */
    public static long liveHeap() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /** Kilobytes that files take up, holes left out. */
    public static long kilobytes(Path directory) throws IOException, InterruptedException {
        Process du = new ProcessBuilder("du", "-sk", directory.toString()).start();
        String text = new String(du.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        du.waitFor();
        return Long.parseLong(text.substring(0, text.indexOf('\t')));
    }

    public static long descriptors() throws IOException {
        return ProcFs.list(ProcessHandle.current().pid(), "fd").size();
    }

    /** Mappings of files whose name holds a text. */
    public static long mappings(String name) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/maps"))) {
            return lines.filter(line -> line.contains(name)).count();
        }
    }
}
