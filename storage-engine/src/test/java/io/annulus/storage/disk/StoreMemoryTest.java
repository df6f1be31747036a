package io.annulus.storage.disk;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.cluster.NodeId;
import io.annulus.storage.StorageOpenException;
import io.annulus.storage.identity.Identity;
import io.annulus.storage.snapshot.Restoring;
import io.annulus.support.volume.DirectoryNote;
import io.annulus.support.volume.UserNotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreMemoryTest {

    @TempDir
    Path folder;

    @TempDir
    Path etc;

    @TempDir
    Path home;

    @Test
    void anInstallationRefusesEveryOtherDirectoryUntilItsNoteIsDeleted() throws IOException {
        Path own = store("own", 1);
        inKaraf(own).record();

        assertRefused(inKaraf(folder.resolve("new")), "holds no store", "Set data.directory", own.toString());
        assertRefused(inKaraf(store("trial", 2)), "holds another store", "delete " + etc.resolve("annulus.store"));
        assertFalse(Files.exists(folder.resolve("new")));

        Files.delete(etc.resolve("annulus.store"));
        assertDoesNotThrow(inKaraf(folder.resolve("new"))::require);
    }

    @Test
    void anInstallationFollowsItsStoreAndMissesItAtTheOldPath() throws IOException {
        Path own = store("own", 1);
        inKaraf(own).record();
        Path moved = Files.move(own, folder.resolve("moved"));

        assertRefused(inKaraf(own), "Mount that volume");
        assertDoesNotThrow(inKaraf(moved)::require);
    }

    @Test
    void anInterruptedRestoreGoesOn() throws IOException {
        Path own = store("own", 1);
        inKaraf(own).record();
        Files.move(own.resolve(Identity.FILE), own.resolve(Restoring.FILE));

        assertDoesNotThrow(inKaraf(own)::require);
    }

    @Test
    void aDirectoryThatWasDeletedFromItsVolumeIsAFreshStartAndIsForgotten() throws IOException {
        Path own = store("own", 1);
        embedded(own).record();
        Files.delete(own.resolve(Identity.FILE));
        Files.delete(own);

        assertDoesNotThrow(embedded(own)::require);
        Path next = store("next", 2);
        embedded(next).record();
        assertEquals(
                List.of(next),
                notes().all().values().stream().map(DirectoryNote::directory).toList());
    }

    @Test
    void aMissingVolumeIsRefusedAndNotForgotten() throws IOException {
        Path own = folder.resolve("own");
        notes().write(own.toString(), new DirectoryNote(own, "1", "/dev/sdb1 on " + own));
        embedded(store("other", 2)).record();

        assertRefused(embedded(own), "/dev/sdb1", "delete " + notes().file(own.toString()));
        assertDoesNotThrow(embedded(store("own", 1))::require, "the same store on another volume");
    }

    private static void assertRefused(StoreMemory memory, String... texts) {
        String message =
                assertThrows(StorageOpenException.class, memory::require).getMessage();
        for (String text : texts) {
            assertTrue(message.contains(text), message);
        }
    }

    private Path store(String name, long id) throws IOException {
        Path directory = Files.createDirectory(folder.resolve(name));
        Identity.first(new NodeId("n1"), () -> id).write(new NioDirectory(directory, Syncer.FDATASYNC));
        return directory;
    }

    private StoreMemory inKaraf(Path directory) {
        return new StoreMemory(directory, Optional.of(etc), notes());
    }

    private StoreMemory embedded(Path directory) {
        return new StoreMemory(directory, Optional.empty(), notes());
    }

    private UserNotes notes() {
        return new UserNotes(home, "stores");
    }
}
