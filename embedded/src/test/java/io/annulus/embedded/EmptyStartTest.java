package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.transfer.Progress;
import io.annulus.storage.StorageOpenException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes whose settings, volume or backup share have gone. */
@Tag("slow")
@Timeout(120)
class EmptyStartTest {
    private static final int PORT = 17_871;

    @TempDir
    Path folder;

    @Test
    void aReplacedFileDoesNotLeadToTheProgramsDirectory() throws IOException {
        Path file = Files.writeString(folder.resolve("annulus.node.cfg"), "data.directory = " + folder.resolve("own"));
        in("fallback").withFiles(file).start().close();
        Files.writeString(file, "data.directory =");

        String refusal = refusalOf(in("fallback").withFiles(file));

        assertTrue(refusal.contains("last ran in " + folder.resolve("own")), refusal);
        assertFalse(Files.exists(folder.resolve("fallback")));
        Files.delete(namedFile(refusal));
        in("fallback").withFiles(file).start().close();
        assertDoesNotThrow(() -> in("another").withFiles(file).start().close(), "files without a directory are shared");
    }

    @Test
    void anApplicationInAnotherFolderMustNameItsDirectory() {
        String application = folder.toString();
        in("1.0/data").withApplication(application).start().close();
        AnnulusConfig upgraded = in("2.0/data").withApplication(application);

        assertTrue(refusalOf(upgraded).contains("last ran in " + folder.resolve("1.0/data")));
        assertTrue(refusalOf(upgraded.withAddress("127.0.0.1", PORT + 1)).contains("1.0"));
        assertDoesNotThrow(() ->
                upgraded.with("data.directory", folder + "/2.0/data").start().close());
    }

    @Test
    void onlyALastingMemberMissesItsVolume() throws IOException {
        in("volume").start().close();
        Files.move(folder.resolve("volume"), folder.resolve("away"));
        Path otherVolume = Files.createTempDirectory(Path.of("/dev/shm"), "annulus");
        try {
            Files.createSymbolicLink(folder.resolve("volume"), otherVolume);

            assertTrue(refusalOf(in("volume")).contains("Mount that volume"));

            // A file in place of the directory ends these starts, after the check that they must pass.
            Files.delete(otherVolume);
            Files.createFile(otherVolume);
            AnnulusConfig seeded = in("volume").withSeeds("127.0.0.1:" + (PORT + 1));
            assertTrue(refusalOf(seeded).contains("Mount that volume"));
            assertFalse(refusalOf(seeded.with("weight", "0")).contains("Mount"));
            assertFalse(refusalOf(seeded.with("disposable.members", "3")).contains("Mount"));
        } finally {
            Files.delete(otherVolume);
        }
    }

    @Test
    void noBackupGoesIntoTheFolderThatAShareLeavesBehind() throws Exception {
        Path share = Files.createDirectory(folder.resolve("share"));
        AnnulusConfig config = in("data").with("annulus.backup/path", share.toString());
        try (AnnulusNode node = config.start()) {
            node.awaitServing(60);
            backUp(node);
        }
        Files.move(share, folder.resolve("away"));
        Files.createDirectory(share);

        try (AnnulusNode node = config.start()) {
            node.awaitServing(60);
            String refusal = assertThrows(IOException.class, () -> backUp(node)).getMessage();

            assertEquals(List.of(), node.backups().list(share));
            Files.delete(namedFile(refusal));
            backUp(node);
            assertFalse(node.backups().list(share).isEmpty());
        }
    }

    /** The scheduled backup of a new node may be running. */
    private static void backUp(AnnulusNode node) throws IOException, InterruptedException {
        while (true) {
            try {
                node.backups().create(Progress.NONE);
                return;
            } catch (IllegalStateException busy) {
                if (Thread.interrupted()) {
                    throw busy;
                }
            }
        }
    }

    private AnnulusConfig in(String directory) {
        return AnnulusConfig.in(folder.resolve(directory)).withAddress("127.0.0.1", PORT);
    }

    private static String refusalOf(AnnulusConfig config) {
        return assertThrows(StorageOpenException.class, () -> config.start().close())
                .getMessage();
    }

    private static Path namedFile(String refusal) {
        return Path.of(refusal.replaceFirst("(?s).* delete (.+)\\.$", "$1"));
    }
}
