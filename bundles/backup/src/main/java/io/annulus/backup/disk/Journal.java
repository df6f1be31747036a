package io.annulus.backup.disk;

import io.annulus.internal.file.PrivateFiles;
import io.annulus.spi.text.EscapedLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code PROGRESS} of an unfinished backup, from which a later attempt takes the finished slices. It is not synced, because a lost line only
 * repeats work. For that, a slice counts only after the line with its keyspace's history. A failed append ends the file and not the backup, because some
 * file systems cannot append.
 *
 * <pre>
 *   purges KEYSPACE GENERATION HISTORY CRC    before the first task of a keyspace
 *   slice KEYSPACE GENERATION BITS INDEX STAND_INS KEYS BYTES SHA256 HASH CRC    for a slice without gaps
 * </pre>
 */
final class Journal {
    static final String FILE = "PROGRESS";

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Journal.class));
    private static final int MOST_BYTES = 64 << 20;

    private final Path file;
    private final Map<String, History> histories = new HashMap<>();
    private final Map<String, ExportTask.Earlier> slices = new HashMap<>();
    private boolean hasEnded;

    /** @param continued the folders of the earlier attempts */
    Journal(Path folder, List<Path> continued) throws IOException {
        file = folder.resolve(FILE);
        for (Path earlier : continued) {
            read(earlier);
        }
    }

    /** Notes the history before a keyspace's export, and returns it with that of any earlier attempt. */
    History begin(String keyspace, long generation, History now) {
        String id = keyspace + " " + generation;
        History first = histories.merge(id, now, History::until);
        append("purges " + id + " " + first.text());
        return first;
    }

    void add(String taskId, Slice slice) {
        append("slice " + taskId + " " + slice.text());
    }

    /** The slice that an earlier attempt has finished. */
    Optional<ExportTask.Earlier> earlier(String taskId) {
        return Optional.ofNullable(slices.get(taskId));
    }

    private void append(String line) {
        if (hasEnded) {
            return;
        }
        try {
            PrivateFiles.write(
                    file,
                    (sealed(line) + "\n").getBytes(StandardCharsets.US_ASCII),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            hasEnded = true;
            LOG.warn(
                    "The file system refused an append to {}. The backup continues, but repeats its work if it is interrupted. Cause: {}",
                    file,
                    BackupDirectory.reason(e));
        }
    }

    private void read(Path folder) throws IOException {
        Path path = folder.resolve(FILE);
        if (!Files.isRegularFile(path) || Files.size(path) > MOST_BYTES) {
            return;
        }
        Set<String> begun = new HashSet<>();
        for (String whole : Files.readAllLines(path, StandardCharsets.ISO_8859_1)) {
            String line = whole.substring(0, Math.max(0, whole.lastIndexOf(' ')));
            if (sealed(line).equals(whole) && line.startsWith("purges ")) {
                String[] words = line.split(" ", 4);
                begun.add(words[1] + " " + words[2]);
                histories.merge(words[1] + " " + words[2], History.parse(words[3]), History::until);
            } else if (sealed(line).equals(whole) && line.startsWith("slice ")) {
                String[] words = line.split(" ", 7);
                Slice slice = Slice.parse(words[1], Integer.parseInt(words[4]), words[6]);
                if (begun.contains(words[1] + " " + words[2])) {
                    slices.putIfAbsent(
                            String.join(" ", List.of(words).subList(1, 6)),
                            new ExportTask.Earlier(folder.getFileName().toString(), slice, true));
                }
            }
        }
    }

    private static String sealed(String line) {
        CRC32 crc = new CRC32();
        crc.update(line.getBytes(StandardCharsets.ISO_8859_1));
        return line + " " + Long.toHexString(crc.getValue());
    }
}
