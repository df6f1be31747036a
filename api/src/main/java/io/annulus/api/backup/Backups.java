package io.annulus.api.backup;

import io.annulus.api.transfer.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Takes, lists, verifies and restores backups of the whole cluster. There is one service per node, and paths are on that node. Thread-safe. All
 * methods but {@link #status} block. A refusal is an {@link IllegalStateException} that says what to do.
 */
@ProviderType
public interface Backups {

    BackupStatus status();

    /** Takes a backup now, in this node's configured directory. It counts for the schedule and the retention. */
    BackupFolder create(Progress progress) throws IOException, InterruptedException;

    /** The backups in a directory, by name. It checks manifests and the sizes of files, but not their contents. */
    List<BackupFolder> list(Path directory) throws IOException;

    /**
     * Reads a whole backup, and compares it with the checksums of its manifest.
     *
     * @param path the folder of a backup, or a directory in which one series has keys; its last finished backup is then used
     * @throws IOException if a file is missing or corrupt
     */
    BackupFolder verify(Path path, Progress progress) throws IOException, InterruptedException;

    /**
     * Verifies a backup, creates the keyspaces that the cluster lacks, and imports the keys. Existing keyspaces must be empty. After an interruption the
     * same call continues, on any node. No backups are taken until it has finished.
     *
     * @param path as for {@link #verify}
     * @param keyspaces those to restore; none for all
     */
    BackupFolder restore(Path path, Set<String> keyspaces, Progress progress) throws IOException, InterruptedException;

    /** Gives up an unfinished restore, so that backups are taken again. The keys that it has written stay. */
    void abandonRestore();
}
