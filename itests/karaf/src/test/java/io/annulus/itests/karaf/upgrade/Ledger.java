package io.annulus.itests.karaf.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** What the load on one node did, in a file, so that it outlasts the node's restarts and the other nodes can read it. */
final class Ledger {

    /** How an operation ended. */
    enum Kind {
        /** A put was acknowledged; the detail is its key, which is its value too. */
        PUT,
        /** A put with a short TTL was acknowledged; the detail is its key. */
        EXPIRING,
        /** A quorum read no longer found such a value. */
        EXPIRED,
        /** An increment of the shared counter was acknowledged. */
        INCREMENT,
        /** A put, delete or update of an existing key begins; the detail is the key. */
        CHANGING,
        /** It was acknowledged; the detail is the key, "=" and the value, which is empty after a delete. */
        CHANGED,
        /** An update of a key that all nodes share was acknowledged; the detail is the key. */
        UPDATED,
        /** A quorum read returned a value that was acknowledged on some node. */
        READ,
        /** A read missed an acknowledged write, or returned an expired value. */
        LOST,
        /** An operation failed. */
        FAILED,
        /** Every acknowledged key was read; the detail is the value of the counter. */
        CHECKED
    }

    /** One operation, with the time at which it ended. */
    record Entry(long millis, Kind kind, String detail) {}

    private final Path file;

    Ledger(Path folder, int node) {
        this.file = folder.resolve("node" + node + ".ledger");
    }

    void add(Kind kind, String detail) {
        String line = System.currentTimeMillis() + " " + kind + " " + detail.replace('\n', ' ') + "\n";
        try {
            Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The entries of a kind, without a line that is being written. */
    List<Entry> entries(Kind kind) {
        return entries().stream().filter(entry -> entry.kind() == kind).toList();
    }

    List<Entry> entries() {
        try {
            String text = Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(line -> line.split(" ", 3))
                    .map(words -> new Entry(Long.parseLong(words[0]), Kind.valueOf(words[1]), words[2]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
