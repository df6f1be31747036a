package io.annulus.support.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/**
 * Where a directory was last used.
 *
 * @param id tells the directory from another one at the same path
 * @param volume as {@link Volumes} names it
 */
public record DirectoryNote(Path directory, String id, String volume) {
    private static final String DIRECTORY = "directory";
    private static final String ID = "id";
    private static final String VOLUME = "volume";

    /** The note for a directory as it is now. */
    public static DirectoryNote of(Path directory, String id) throws IOException {
        return new DirectoryNote(directory, id, Volumes.of(directory));
    }

    /** Empty if the file does not exist. */
    public static Optional<DirectoryNote> read(Path file) throws IOException {
        Properties note = new Properties();
        try {
            note.load(new StringReader(new String(Files.readAllBytes(file), UTF_8)));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
        if (!note.keySet().containsAll(Set.of(DIRECTORY, ID, VOLUME))) {
            throw new IOException("The file " + file + " is corrupt. Check that the node's volumes are mounted and its"
                    + " settings name the right directories, and then delete the file.");
        }
        return Optional.of(new DirectoryNote(
                Path.of(note.getProperty(DIRECTORY)), note.getProperty(ID), note.getProperty(VOLUME)));
    }

    /** Whether the directory's path still leads to the same volume. */
    public boolean isMounted() throws IOException {
        return volume.equals(Volumes.of(directory));
    }

    /** Replaces the file atomically and durably, unless it has this note. Only this user can read it. */
    public void write(Path file) throws IOException {
        if (read(file).equals(Optional.of(this))) {
            return;
        }
        Properties note = new Properties();
        note.setProperty(DIRECTORY, directory.toString());
        note.setProperty(ID, id);
        note.setProperty(VOLUME, volume);
        StringWriter text = new StringWriter();
        note.store(text, "Written by Annulus, which refuses an empty directory in place of this one.");
        Path next = Files.createTempFile(file.getParent(), ".note", ".tmp");
        try {
            sync(Files.writeString(next, text.toString()));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
        sync(file.getParent());
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
