package io.annulus.itests.frameworks;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Files to which all processes append. Each gives one order of its events, and keeps those of a killed process. */
record Journal(Path directory) {
    record Line(long millis, int member, long value) {}

    /** A stream, because an interrupt would close a channel. */
    void append(String event, int member, long value) {
        try (OutputStream out = new FileOutputStream(directory.resolve(event).toFile(), true)) {
            out.write(
                    (System.currentTimeMillis() + " " + member + " " + value + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Set<Long> values(String event) throws IOException {
        return read(event).stream().map(Line::value).collect(Collectors.toSet());
    }

    List<Line> read(String event) throws IOException {
        Path file = directory.resolve(event);
        String text = Files.exists(file) ? Files.readString(file) : "";
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> line.split(" "))
                .map(words -> new Line(Long.parseLong(words[0]), Integer.parseInt(words[1]), Long.parseLong(words[2])))
                .toList();
    }
}
