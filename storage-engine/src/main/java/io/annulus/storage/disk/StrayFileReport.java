package io.annulus.storage.disk;

import io.annulus.spi.storage.StrayFiles;
import io.annulus.storage.StorageOpenException;
import io.annulus.storage.file.Directory;
import io.annulus.storage.identity.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** Opens a data directory as {@link OwnFiles}, and reports what that view ignores or could not delete. Any thread. */
final class StrayFileReport implements StrayFiles {

    private final Directory root;

    /** Written by the storage threads, read by whoever asks. */
    private final Map<Path, String> undeleted = new ConcurrentSkipListMap<>();

    StrayFileReport(Directory dataDirectory) {
        this.root = OwnFiles.of(dataDirectory, this::notDeleted);
    }

    /** The data directory without its foreign entries. */
    Directory root() {
        return root;
    }

    /** A restore whose copy landed in a subfolder would otherwise found an empty cluster that looks healthy. */
    void refuseMisplacedCopy() throws IOException {
        List<String> own = root.list();
        if (own.contains(Identity.FILE) || !own.contains(Identity.LATEST)) {
            return;
        }
        try (Stream<Path> entries = Files.list(Path.of(root.path()))) {
            Optional<Path> copy = entries.filter(entry -> Files.exists(entry.resolve(Identity.FILE)))
                    .findFirst();
            if (copy.isPresent()) {
                throw new StorageOpenException("data directory " + root.path() + " has the file '" + Identity.LATEST
                        + "' but no data, and " + copy.get() + " holds a copy of a data directory; move the contents of"
                        + " that folder one level up, or delete '" + Identity.LATEST + "' to start empty");
            }
        }
    }

    @Override
    public List<String> foreignEntries() {
        List<String> found = new ArrayList<>();
        addForeign(root, "", found);
        // The command client of an embedded node.
        found.remove("kv.jar");
        // The note of where the node's backups are.
        found.remove("backup-volume");
        return found.stream().limit(MOST_LISTED).toList();
    }

    @Override
    public List<String> undeletedFiles() {
        undeleted.keySet().removeIf(Files::notExists);
        return List.copyOf(undeleted.values());
    }

    private void notDeleted(Path file, IOException cause) {
        LoggedEvents.notDeleted(file, cause);
        if (undeleted.size() < MOST_LISTED) {
            undeleted.put(file, cause.toString());
        }
    }

    private static void addForeign(Directory folder, String prefix, List<String> found) {
        try {
            folder.foreign().forEach(name -> found.add(prefix + name));
            for (String name : folder.list()) {
                if (found.size() < MOST_LISTED && folder.isDirectory(name)) {
                    addForeign(folder.sub(name), prefix + name + "/", found);
                }
            }
        } catch (IOException e) {
            found.add(prefix + " (cannot be listed: " + e + ")");
        }
    }
}
