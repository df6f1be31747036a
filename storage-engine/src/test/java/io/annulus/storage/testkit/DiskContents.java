package io.annulus.storage.testkit;

import io.annulus.simulator.SimulatedFiles;
import java.io.IOException;
import java.util.List;

/** The files of a disk in memory, by the folder of the data directory that they lie in. */
public final class DiskContents {

    private DiskContents() {}

    /** The paths that begin with the prefix, in order. */
    public static List<String> pathsIn(SimulatedFiles disk, String prefix) {
        return disk.contents().keySet().stream()
                .filter(path -> path.startsWith(prefix))
                .toList();
    }

    /** The total size of those files. */
    public static long bytesIn(SimulatedFiles disk, String prefix) {
        return disk.contents().entrySet().stream()
                .filter(file -> file.getKey().startsWith(prefix))
                .mapToLong(file -> file.getValue().length)
                .sum();
    }

    /** Makes the missing folders above a file. */
    public static void makeFolders(SimulatedFiles disk, String path) throws IOException {
        for (int at = path.indexOf('/'); at > 0; at = path.indexOf('/', at + 1)) {
            if (!disk.isFolder(path.substring(0, at))) {
                disk.makeFolder(path.substring(0, at));
            }
        }
    }
}
