package io.annulus.repair.backup.disk;

import io.annulus.api.backup.Backup;
import io.annulus.api.backup.BackupFolder;
import io.annulus.repair.backup.Claim;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A directory of backups, which other nodes, other clusters and foreign files may share. */
record BackupDirectory(Path path) {
    private static final Logger LOG = LoggerFactory.getLogger(BackupDirectory.class);
    private static final String PARTIAL = ".partial";
    private static final String DELETED = ".deleted";
    private static final Pattern FOLDER = Pattern.compile(
            "(?<name>\\d{8}T\\d{6}Z-(?<series>[0-9a-f]{16})-(?<number>\\d{1,18}))(\\.partial|\\.deleted)?");
    private static final Pattern OWN_FILE = Pattern.compile(Manifest.FILE + "|[\\w-]+\\.\\d+\\.annulus(\\.partial)?");
    private static final int MOST_ENTRIES = 500_000;

    List<BackupFolder> list() throws IOException {
        return (isBackup(path) ? List.of(path) : entries(path))
                .stream()
                        .filter(BackupDirectory::isBackup)
                        .map(BackupDirectory::inspect)
                        .toList();
    }

    /**
     * This folder if it is a backup, or else the last of the only series with keys. An empty cluster may already have added backups of its own. It never
     * falls back to an older backup by itself.
     */
    Path choose() throws IOException {
        if (isBackup(path)) {
            requireFinished(path);
            return path;
        }
        List<BackupFolder> finished =
                list().stream().filter(folder -> isFinished(folder.path())).toList();
        for (BackupFolder folder : finished) {
            if (folder.backup().isEmpty()) {
                throw new IOException("The last backup in " + path + " is not known, so name the folder of one. "
                        + folder.fault().orElseThrow());
            }
        }
        Map<String, Path> lastOfSeries = new TreeMap<>();
        Set<String> withKeys = new TreeSet<>();
        finished.stream()
                .sorted(Comparator.comparingLong(
                        folder -> folder.backup().orElseThrow().number()))
                .forEach(folder -> {
                    Backup backup = folder.backup().orElseThrow();
                    lastOfSeries.put(backup.series(), folder.path());
                    if (backup.totalKeys() > 0) {
                        withKeys.add(backup.series());
                    }
                });
        List<Path> candidates =
                withKeys.stream().map(lastOfSeries::get).sorted().toList();
        if (candidates.isEmpty()) {
            throw new IOException(
                    path
                            + " has no finished backup with keys. Check the path on this node, or name the folder of a backup.");
        }
        if (candidates.size() > 1) {
            throw new IOException(path
                    + " has backups of several clusters, or from before and after a restore. Name a folder; the last of each series are "
                    + candidates + ".");
        }
        return candidates.get(0);
    }

    /** Another attempt of a claim's series whose number is not lower. Retention and restores would take it for the later one. */
    Optional<String> rivalOf(Claim claim) throws IOException {
        return foldersOf(claim.series())
                .filter(name -> numberOf(name) >= claim.number())
                .map(name -> name.group("name"))
                .filter(name -> !name.equals(claim.name()))
                .findFirst();
    }

    /** Creates the folder to write. The directory itself is never created, because its absence may be that of a mount. */
    Path begin(Claim claim) throws IOException {
        return Files.createDirectory(path.resolve(claim.name() + PARTIAL));
    }

    /** Makes a folder of synced slices a backup. */
    BackupFolder publish(Path partial, Manifest manifest) throws IOException {
        for (Slice slice : manifest.slices()) {
            slice.checkSize(partial);
        }
        manifest.write(partial);
        sync(partial);
        Path folder = Files.move(partial, path.resolve(manifest.claim().name()), StandardCopyOption.ATOMIC_MOVE);
        sync(path);
        return manifest.in(folder);
    }

    /**
     * Deletes the unfinished folders of a claim's series up to its number, and the backups before the last {@code keep} whole ones. A folder with a
     * foreign file stays, and does not count.
     *
     * @return the names of the folders that could not be deleted
     */
    List<String> prune(Claim claim, int keep) throws IOException {
        List<Matcher> own = foldersOf(claim.series())
                .filter(name -> numberOf(name) <= claim.number())
                .sorted(Comparator.comparingLong(name -> -numberOf(name)))
                .toList();
        int kept = 0;
        List<String> stuck = new ArrayList<>();
        for (Matcher name : own) {
            Path folder = path.resolve(name.group());
            try {
                if (!entries(folder).stream().allMatch(BackupDirectory::isOwnFile)) {
                    LOG.info("{} has a foreign file, so retention leaves it alone.", folder);
                } else if (kept >= keep || !isFinished(folder)) {
                    delete(Files.move(
                            folder, path.resolve(name.group("name") + DELETED), StandardCopyOption.ATOMIC_MOVE));
                } else if (inspect(folder).fault().isEmpty()) {
                    kept++;
                }
            } catch (IOException e) {
                // It must not keep new backups from being taken.
                LOG.warn("{} could not be deleted; the next backup tries again: {}", folder, e.toString());
                stuck.add(name.group("name"));
            }
        }
        return stuck;
    }

    private Stream<Matcher> foldersOf(String series) throws IOException {
        return entries(path).stream()
                .filter(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))
                .map(entry -> FOLDER.matcher(entry.getFileName().toString()))
                .filter(name -> name.matches() && name.group("series").equals(series));
    }

    private void delete(Path renamed) throws IOException {
        sync(path);
        for (Path file : entries(renamed)) {
            if (isOwnFile(file)) {
                Files.deleteIfExists(file);
            }
        }
        Files.deleteIfExists(renamed);
    }

    private static BackupFolder inspect(Path folder) {
        Optional<Backup> backup = Optional.empty();
        try {
            requireFinished(folder);
            Manifest manifest = Manifest.read(folder);
            backup = Optional.of(manifest.summary());
            for (Slice slice : manifest.slices()) {
                slice.checkSize(folder);
            }
            return manifest.in(folder);
        } catch (IOException e) {
            return new BackupFolder(folder, backup, Optional.of(reason(e)));
        }
    }

    /** Some exceptions of the file system name only the file, and those of a write not even that. */
    static String reason(Exception e) {
        String text = e instanceof FileSystemException || e.getMessage() == null ? e.toString() : e.getMessage();
        return text.endsWith(".") ? text : text + ".";
    }

    private static long numberOf(Matcher name) {
        return Long.parseLong(name.group("number"));
    }

    private static boolean isOwnFile(Path file) {
        return OWN_FILE.matcher(file.getFileName().toString()).matches();
    }

    private static boolean isBackup(Path folder) {
        return Files.isDirectory(folder)
                && (FOLDER.matcher(String.valueOf(folder.getFileName())).matches()
                        || Files.exists(folder.resolve(Manifest.FILE)));
    }

    private static boolean isFinished(Path folder) {
        return !folder.toString().endsWith(PARTIAL) && !folder.toString().endsWith(DELETED);
    }

    private static void requireFinished(Path folder) throws IOException {
        if (!isFinished(folder)) {
            throw new IOException(folder + " is unfinished or being deleted. Use another backup.");
        }
    }

    private static List<Path> entries(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new IOException(
                    "The directory " + folder + " does not exist. Create or mount it, or correct the path.");
        }
        try (Stream<Path> all = Files.list(folder)) {
            List<Path> entries = all.limit(MOST_ENTRIES + 1).sorted().toList();
            if (entries.size() > MOST_ENTRIES) {
                throw new IOException(
                        folder + " has more than " + MOST_ENTRIES + " entries. Give backups a directory of their own.");
            }
            return entries;
        }
    }

    private static void sync(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder)) {
            channel.force(true);
        }
    }
}
