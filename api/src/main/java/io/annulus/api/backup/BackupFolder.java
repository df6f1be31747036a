package io.annulus.api.backup;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The folder of one backup.
 *
 * @param backup empty if the folder is unfinished or its manifest is unreadable
 * @param fault why it cannot be restored, if that is known
 */
public record BackupFolder(Path path, Optional<Backup> backup, Optional<String> fault) {}
