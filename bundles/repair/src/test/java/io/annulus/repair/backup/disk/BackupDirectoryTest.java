package io.annulus.repair.backup.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.cluster.NodeId;
import io.annulus.repair.backup.Claim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupDirectoryTest {
    private static final String OURS = "000000000000000a";
    private static final String THEIRS = "000000000000000b";
    private static final String FILE = "k.0.annulus";

    @TempDir
    Path root;

    @Test
    void retentionCountsOnlyWholeBackupsOfItsSeriesAndSparesEverythingElse() throws IOException {
        Path theirs = write(THEIRS, 1, 1);
        Path pinned = Files.createFile(write(OURS, 1, 1).resolve("KEEP"));
        Path linked = Files.createSymbolicLink(root.resolve(claim(OURS, 2).name()), theirs);
        Path old = write(OURS, 3, 1);
        Path lastWhole = write(OURS, 4, 1);
        Files.delete(write(OURS, 5, 1).resolve(FILE));
        Path killed = directory().begin(claim(OURS, 6));
        Path successor = directory().begin(claim(OURS, 8));
        Path foreign = Files.createFile(root.resolve("notes"));

        directory().prune(claim(OURS, 7), 1);

        Stream.of(linked.resolve(FILE), pinned.resolveSibling(FILE), lastWhole, successor, foreign)
                .forEach(path -> assertTrue(Files.exists(path), path::toString));
        assertFalse(Files.exists(old) || Files.exists(killed));
        assertThrows(IOException.class, () -> directory().publish(killed, new Manifest(claim(OURS, 6), List.of())));
    }

    @Test
    void theChoiceIgnoresClocksAndEmptyClustersAndNeverGuesses() throws IOException {
        write(OURS, 1, 5);
        Path last = write(OURS, 2, 5);
        write(THEIRS, 9, 0);
        Path partial = directory().begin(claim(OURS, 3));
        assertEquals(last, directory().choose());
        assertThrows(IOException.class, () -> new BackupDirectory(partial).choose());

        write(THEIRS, 10, 1);
        assertTrue(assertThrows(IOException.class, directory()::choose)
                .getMessage()
                .contains("several clusters"));
        Files.delete(last.resolve(Manifest.FILE));
        assertTrue(assertThrows(IOException.class, directory()::choose)
                .getMessage()
                .contains("not known"));
    }

    @Test
    void everyChangeOrCutOfAManifestIsFound() throws IOException {
        Path folder = write(OURS, 1, 1);
        byte[] whole = Files.readAllBytes(folder.resolve(Manifest.FILE));
        for (int i = 0; i < whole.length; i++) {
            byte[] changed = whole.clone();
            changed[i] ^= 1;
            for (byte[] bad : List.of(changed, Arrays.copyOf(whole, i))) {
                Files.write(folder.resolve(Manifest.FILE), bad);
                assertThrows(IOException.class, () -> Manifest.read(folder));
            }
        }
    }

    private BackupDirectory directory() {
        return new BackupDirectory(root);
    }

    /** The clock runs backwards. */
    private static Claim claim(String series, int number) {
        return new Claim(series, number, 1_000_000 - 1_000L * number, new NodeId("n"));
    }

    private Path write(String series, int number, int keys) throws IOException {
        Path partial = directory().begin(claim(series, number));
        Files.write(partial.resolve(FILE), new byte[1]);
        return directory()
                .publish(
                        partial,
                        new Manifest(
                                claim(series, number),
                                List.of(new Manifest.Part("k", Map.of(), List.of(new Slice(FILE, keys, 1, "00"))))))
                .path();
    }
}
