package io.annulus.support.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** The {@link DirectoryNote}s of one topic in {@code ~/.annulus/directories}, for nodes that have no installation. All processes of the user share them. */
public record UserNotes(Path home, String topic) {
    private static final String SUFFIX = ".note";

    public static UserNotes on(String topic) {
        return new UserNotes(Path.of(System.getProperty("user.home")), topic);
    }

    /** The file for a key, which may be any text. */
    public Path file(String key) {
        return folder().resolve(hash(topic) + "." + hash(key) + SUFFIX);
    }

    /** All notes on this topic, by file. */
    public Map<Path, DirectoryNote> all() throws IOException {
        return startingWith(hash(topic));
    }

    private Map<Path, DirectoryNote> startingWith(String prefix) throws IOException {
        Map<Path, DirectoryNote> notes = new LinkedHashMap<>();
        if (Files.isDirectory(folder())) {
            try (Stream<Path> files = Files.list(folder())) {
                for (Path file : files.filter(
                                each -> each.getFileName().toString().matches(prefix + ".*" + SUFFIX))
                        .sorted()
                        .toList()) {
                    DirectoryNote.read(file).ifPresent(note -> notes.put(file, note));
                }
            }
        }
        return notes;
    }

    /** Also drops the notes of deleted directories. It looks only at those on the same volume, because another one may hang. */
    public void write(String key, DirectoryNote note) throws IOException {
        if (!Files.isDirectory(home)) {
            throw new IOException("the home directory " + home + " does not exist");
        }
        Files.createDirectories(
                folder(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        note.write(file(key));
        for (Map.Entry<Path, DirectoryNote> entry : startingWith("").entrySet()) {
            DirectoryNote other = entry.getValue();
            if (other.volume().equals(note.volume()) && Files.notExists(other.directory()) && other.isMounted()) {
                Files.deleteIfExists(entry.getKey());
            }
        }
    }

    private Path folder() {
        return home.resolve(".annulus").resolve("directories");
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    }
}
