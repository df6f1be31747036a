package io.annulus.itests.backup;

import io.annulus.rig.process.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** What Linux reports about the files of a child JVM. */
final class ProcessFiles {
    private ProcessFiles() {}

    /**
     * The bytes that it has passed to {@code write} calls. They include its logs and SSTables, but not the transport's, which uses {@code send} and
     * mapped files. So they are an upper bound for one directory.
     */
    static long written(LocalNode node) throws IOException {
        return Files.readAllLines(of(node, "io")).stream()
                .filter(line -> line.startsWith("wchar: "))
                .mapToLong(line -> Long.parseLong(line.split(" ")[1]))
                .sum();
    }

    /** The files under a directory that it has open now. */
    static Set<Path> open(LocalNode node, Path directory) throws IOException {
        Set<Path> open = new HashSet<>();
        try (Stream<Path> descriptors = Files.list(of(node, "fd"))) {
            for (Path descriptor : descriptors.toList()) {
                open.add(targetOf(descriptor));
            }
        }
        open.removeIf(file -> !file.startsWith(directory));
        return open;
    }

    private static Path targetOf(Path descriptor) throws IOException {
        try {
            return Files.readSymbolicLink(descriptor);
        } catch (NoSuchFileException closed) {
            return descriptor;
        }
    }

    private static Path of(LocalNode node, String entry) {
        return Path.of("/proc", Long.toString(node.process().pid()), entry);
    }
}
