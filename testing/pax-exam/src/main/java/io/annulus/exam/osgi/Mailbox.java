package io.annulus.exam.osgi;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/** A file that passes one text at a time from one process to another. */
record Mailbox(Path file) {

    /** Holds a verb and its arguments, each on a line. */
    static Mailbox requests(Path base) {
        return new Mailbox(base.resolve("request"));
    }

    /** Holds {@code ok} or {@code error}, and from the second line on the result or the message. */
    static Mailbox answers(Path base) {
        return new Mailbox(base.resolve("answer"));
    }

    void put(String text) {
        try {
            Path draft = Files.writeString(Path.of(file + ".new"), text);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + file + ".", e);
        }
    }

    boolean isEmpty() {
        return !Files.exists(file);
    }

    Optional<String> take() {
        if (isEmpty()) {
            return Optional.empty();
        }
        try {
            String text = Files.readString(file);
            Files.delete(file);
            return Optional.of(text);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file + ".", e);
        }
    }
}
