package io.annulus.shell.command;

import io.annulus.api.transfer.FileFormat;
import io.annulus.shell.transfer.JsonLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Tells the formats of export files apart. */
final class ExportFiles {
    private ExportFiles() {}

    static boolean hasJsonName(String file) {
        return file.toLowerCase(Locale.ROOT).matches(".*\\.(jsonl|ndjson|json)");
    }

    /** An exact export that has lost all its bytes must not pass as JSON Lines without keys. */
    static FileFormat formatOf(Path file) throws IOException {
        if (FileFormat.isExact(file)) {
            return FileFormat.EXACT;
        }
        if (Files.size(file) == 0 && !hasJsonName(file.toString())) {
            throw new IOException(
                    file + " is empty. Copy it again, or name it *.jsonl if it is JSON Lines without keys.");
        }
        return new JsonLines();
    }
}
