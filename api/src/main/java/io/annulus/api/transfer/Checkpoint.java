package io.annulus.api.transfer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The file beside an export from which an interrupted run continues: one line with what it is for, and one for each value. */
final class Checkpoint {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Path file;
    private final String purpose;
    private long savedNanos = System.nanoTime();

    Checkpoint(Path file, String purpose) {
        this.file = file;
        this.purpose = purpose;
    }

    static Path beside(Path file, String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    /** The values that were saved last for this purpose, if there are that many. */
    Optional<List<String>> load(int count) throws IOException {
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        return lines.size() == count + 1 && lines.get(0).equals(purpose)
                ? Optional.of(lines.subList(1, lines.size()))
                : Optional.empty();
    }

    boolean isDue() {
        return System.nanoTime() - savedNanos > INTERVAL_NANOS;
    }

    void save(Object... values) throws IOException {
        Path next = beside(file, ".new");
        Files.write(
                next,
                Stream.concat(Stream.of(purpose), Stream.of(values).map(String::valueOf))
                        .toList());
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        savedNanos = System.nanoTime();
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
    }
}
