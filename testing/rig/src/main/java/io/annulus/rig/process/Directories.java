package io.annulus.rig.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Measures and removes the files that nodes leave behind. Any thread. */
public final class Directories {

    private Directories() {}

    /** The length of all files in a tree. A file that is deleted meanwhile counts as empty. */
    public static long sizeOf(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(Directories::sizeOf).sum();
    }

    /** Deletes a directory and its contents if it exists. Does not follow symbolic links. */
    public static void deleteTree(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        }
    }
}
