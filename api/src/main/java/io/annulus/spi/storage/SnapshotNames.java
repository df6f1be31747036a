package io.annulus.spi.storage;

import io.annulus.api.storage.Snapshot;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Names the snapshot that saves a node's data before a restore. */
public final class SnapshotNames {

    /** A name has at most 63 characters, including the prefix and the number. */
    private static final int NAME_LETTERS = 50;

    private SnapshotNames() {}

    /** The first of {@code before-NAME-1}, {@code before-NAME-2} and so on that is not taken. */
    public static String before(String restored, List<Snapshot> existing) {
        Set<String> taken = existing.stream().map(Snapshot::name).collect(Collectors.toSet());
        String stem = "before-" + restored.substring(0, Math.min(restored.length(), NAME_LETTERS)) + "-";
        int number = 1;
        while (taken.contains(stem + number)) {
            number++;
        }
        return stem + number;
    }
}
