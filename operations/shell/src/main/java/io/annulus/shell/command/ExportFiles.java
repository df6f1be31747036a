package io.annulus.shell.command;

import io.annulus.api.transfer.FileFormat;
import io.annulus.shell.transfer.JsonLines;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;

/** Opens export files, and tells their formats apart. */
final class ExportFiles {
    private static final byte[] MANIFEST_START = "annulus-backup ".getBytes(StandardCharsets.US_ASCII);

    private ExportFiles() {}

    static boolean hasJsonName(String file) {
        return file.toLowerCase(Locale.ROOT).matches(".*\\.(jsonl|ndjson|json)");
    }

    /** An exact export that has lost all its bytes must not pass as JSON Lines without keys. */
    static FileFormat formatOf(Path file, Set<String> dispensableFields) throws IOException {
        if (isManifest(Files.isDirectory(file) ? file.resolve("MANIFEST") : file)) {
            throw new IOException(
                    file
                            + " is a backup or its manifest, not an export. Use kv:backup, or name one of its files KEYSPACE.N.annulus.");
        }
        if (FileFormat.isExact(file)) {
            return FileFormat.EXACT;
        }
        if (Files.size(file) == 0 && !hasJsonName(file.toString())) {
            throw new IOException(
                    file + " is empty. Copy it again, or name it *.jsonl if it is JSON Lines without keys.");
        }
        return new JsonLines(dispensableFields);
    }

    static InputStream open(Path file) throws IOException {
        return new BufferedInputStream(Files.newInputStream(file));
    }

    private static boolean isManifest(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(MANIFEST_START.length), MANIFEST_START);
        }
    }
}
