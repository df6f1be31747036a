package io.annulus.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.transport.seal.ClusterKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyFileTest {

    @TempDir
    private Path directory;

    private KeyFile file;

    @BeforeEach
    void name() {
        file = new KeyFile(directory.resolve("annulus.key"));
    }

    @Test
    void aNewKeyComesBeforeTheOldUntilThatIsForgotten() throws IOException {
        assertEquals(List.of(), file.read());
        List<ClusterKey> first = file.renew();
        assertEquals(1, first.size());
        assertEquals(first, file.read());

        List<ClusterKey> both = file.renew();
        assertEquals(first.get(0), both.get(1));
        assertEquals(both, file.read());
        assertThrows(IOException.class, file::renew);
        assertEquals(both, file.read());

        assertEquals(both.subList(0, 1), file.forgetOld());
        assertEquals(both.subList(0, 1), file.read());
        assertThrows(IOException.class, file::forgetOld);
    }

    @Test
    void nobodyElseCanReadIt() throws IOException {
        file.renew();
        assertFalse(file.isOpenToOthers());
        Files.setPosixFilePermissions(file.path(), PosixFilePermissions.fromString("rw-r-----"));
        assertFalse(file.isOpenToOthers());
        Files.setPosixFilePermissions(file.path(), PosixFilePermissions.fromString("rw-rw----"));
        assertTrue(file.isOpenToOthers());
        Files.setPosixFilePermissions(file.path(), PosixFilePermissions.fromString("rw-r--r--"));
        assertTrue(file.isOpenToOthers());
    }

    @Test
    void anErrorNamesFileLineAndMendButNotTheKey() throws IOException {
        file.renew();
        String key = file.read().get(0).text();
        Files.writeString(file.path(), "# of a friend\n" + key.substring(1) + "\n");
        String message = assertThrows(IOException.class, file::read).getMessage();
        assertTrue(message.contains("line 2 of " + file.path()) && message.contains("copy the file"), message);
        assertFalse(message.contains(key.substring(1)), message);

        Files.writeString(file.path(), "# nothing\n\n");
        assertTrue(assertThrows(IOException.class, file::read).getMessage().contains("contains 0 cluster keys"));
    }
}
