package io.annulus.storage.disk;

import io.annulus.spi.text.EscapedLog;
import io.annulus.storage.StorageOpenException;
import io.annulus.storage.identity.Identity;
import io.annulus.storage.snapshot.Restoring;
import io.annulus.support.volume.DirectoryNote;
import io.annulus.support.volume.UserNotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers a node's data directory and store outside both its settings and that directory, so that the node never starts empty by mistake. A
 * store is known by its first id, which copies and snapshots keep. Any thread; blocks.
 */
public final class StoreMemory {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(StoreMemory.class));

    /** Named like the settings, so that it is carried into a new installation with them. */
    private static final String IN_ETC = "annulus.store";

    private final Path directory;
    private final Optional<Path> etc;
    private final UserNotes notes;

    StoreMemory(Path directory, Optional<Path> etc, UserNotes notes) {
        this.directory = directory;
        this.etc = etc;
        this.notes = notes;
    }

    /**
     * @param etc Karaf's folder of settings. An installation runs one node, so any other store is refused. Without one, the note is in the user's
     *     home, and a directory that was deleted from its volume is a fresh start, as after {@code mvn clean}.
     */
    public static StoreMemory of(Path directory, Optional<Path> etc) {
        return new StoreMemory(directory, etc, UserNotes.on("stores"));
    }

    /** @throws StorageOpenException if the directory lacks the remembered store; nothing was changed */
    public void require() {
        Path file = etc.map(folder -> folder.resolve(IN_ETC)).orElseGet(() -> notes.file(directory.toString()));
        OwnThread.call("kv-store-memory", () -> {
            try {
                // A restore that was interrupted has removed the identity, and puts it back.
                if (Files.exists(file) && !Files.exists(directory.resolve(Restoring.FILE))) {
                    require(file);
                }
                return file;
            } catch (IOException e) {
                throw new StorageOpenException(
                        "The node cannot check its data directory against " + file + ": " + e, e);
            }
        });
    }

    private void require(Path file) throws IOException {
        Optional<String> found = store();
        Optional<DirectoryNote> missed = DirectoryNote.read(file).filter(note -> !found.equals(Optional.of(note.id())));
        if (missed.isEmpty() || etc.isEmpty() && missed.get().isMounted()) {
            return;
        }
        DirectoryNote last = missed.get();
        throw new StorageOpenException("The data directory " + directory
                + (found.isPresent() ? " holds another store" : " holds no store")
                + ", but this node last ran with store "
                + last.id() + " in " + last.directory() + " (" + last.volume() + "). Nothing was changed. "
                + (last.directory().equals(directory)
                        ? "Mount that volume, or put the data back."
                        : "Set data.directory to that directory, or move the data.")
                + " To start without that data on purpose, delete " + file + ".");
    }

    /** Call it once the directory is open. A node that has nowhere to write, as in a read-only container, runs without the note. */
    public void record() {
        OwnThread.call("kv-store-memory", () -> {
            try {
                DirectoryNote note = DirectoryNote.of(directory, store().orElseThrow());
                if (etc.isPresent()) {
                    note.write(etc.get().resolve(IN_ETC));
                } else {
                    notes.write(directory.toString(), note);
                }
            } catch (IOException e) {
                LOG.warn(
                        "The node cannot remember its data directory, so it would not notice a missing volume: {}",
                        e.toString());
            }
            return directory;
        });
    }

    private Optional<String> store() throws IOException {
        return Files.exists(directory.resolve(Identity.FILE))
                ? Identity.read(new NioDirectory(directory, Syncer.FDATASYNC))
                        .map(identity -> Long.toHexString(identity.logId()))
                : Optional.empty();
    }
}
