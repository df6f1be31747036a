package io.annulus.embedded;

import io.annulus.api.cluster.NodeSettings;
import io.annulus.spi.text.EscapedLog;
import io.annulus.storage.StorageOpenException;
import io.annulus.storage.disk.DiskNames;
import io.annulus.support.volume.DirectoryNote;
import io.annulus.support.volume.UserNotes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the settings of an embedded node come from. When they are lost or replaced, the node falls back to the directory in the program. So it
 * remembers the directory of each source and address, and refuses the fallback while it has data elsewhere.
 *
 * @param name of the application, or the paths of the files; empty if there is neither
 * @param isApplication whether the fallback is remembered too; programs may share files that name no directory
 * @param namesDirectory whether the key {@code data.directory} was set
 */
record SettingsSource(String name, boolean isApplication, boolean namesDirectory) {
    static final SettingsSource NONE = new SettingsSource("", false, false);

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(SettingsSource.class));

    SettingsSource withApplication(String application) {
        return new SettingsSource("the application " + application, true, namesDirectory);
    }

    SettingsSource withFiles(Path path) {
        String files =
                (name.isEmpty() ? "" : name + " and ") + path.toAbsolutePath().normalize();
        return isApplication ? this : new SettingsSource(files, false, namesDirectory);
    }

    SettingsSource namingDirectory() {
        return new SettingsSource(name, isApplication, true);
    }

    /** @throws StorageOpenException if the node would leave its data behind */
    void requireNoOtherDirectory(NodeSettings node) throws IOException {
        if (name.isEmpty() || namesDirectory) {
            return;
        }
        UserNotes notes = UserNotes.on(name);
        Map<Path, DirectoryNote> earlier = notes.all();
        Path own = notes.file(node.endpoint().toString());
        // Without seeds, the address may have been lost with the settings.
        if (earlier.containsKey(own) || !node.seeds().isEmpty()) {
            earlier.keySet().removeIf(file -> !file.equals(own));
        }
        for (Map.Entry<Path, DirectoryNote> entry : earlier.entrySet()) {
            DirectoryNote last = entry.getValue();
            if (!last.directory().equals(node.dataDirectory()) && mayHoldData(last)) {
                throw new StorageOpenException("data.directory is not set, so the node would use "
                        + node.dataDirectory() + ", but the node " + last.id() + " of " + name + " last ran in "
                        + last.directory() + ". Nothing was changed. Restore the settings, or set data.directory to"
                        + " that directory. To start without that data on purpose, set it to another one, or delete "
                        + entry.getKey() + ".");
            }
        }
    }

    private static boolean mayHoldData(DirectoryNote note) throws IOException {
        return !note.isMounted() || new DiskNames().nodeOf(note.directory()).isPresent();
    }

    /** Call it once the directory is open. */
    void record(NodeSettings node) {
        if (name.isEmpty() || !(isApplication || namesDirectory)) {
            return;
        }
        try {
            DirectoryNote note =
                    DirectoryNote.of(node.dataDirectory(), node.node().name());
            UserNotes.on(name).write(node.endpoint().toString(), note);
        } catch (IOException e) {
            LOG.warn(
                    "The node cannot remember its data directory, so it would not notice lost settings: {}",
                    e.toString());
        }
    }
}
