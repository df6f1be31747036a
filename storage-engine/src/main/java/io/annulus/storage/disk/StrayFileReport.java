package io.annulus.storage.disk;

import io.annulus.spi.storage.StrayFiles;
import io.annulus.storage.file.Directory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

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

    @Override
    public List<String> foreignEntries() {
        List<String> found = new ArrayList<>();
        addForeign(root, "", found);
        // The command client of an embedded node.
        found.remove("kv.jar");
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
