package io.annulus.storage.value;

import static io.annulus.simulator.fake.Proxies.proxy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.simulator.SimulatedFiles;
import io.annulus.storage.file.Directory;
import io.annulus.storage.file.OutputFile;
import io.annulus.storage.file.ScarceException;
import io.annulus.storage.testkit.Seed;
import io.annulus.storage.testkit.SimulatedDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A file that can be read while the disk refuses to open files still has a descriptor in the pool. */
class DescriptorsTest {

    private static final int FILES = 3 * Descriptors.MAX_IDLE;

    private final SimulatedFiles disk = Seed.disk(Seed.random("DescriptorsTest"));
    private final Directory directory = SimulatedDirectory.top(disk);
    private final Descriptors descriptors = new Descriptors(directory);

    @BeforeEach
    void writeAndReadAllFiles() throws IOException {
        for (int number = 0; number < FILES; number++) {
            try (OutputFile file = directory.create(ValueFile.fileName(number))) {
                file.write(ByteBuffer.allocate(Integer.BYTES).putInt(0, number));
            }
            assertEquals(number, read(number));
        }
    }

    @Test
    void onlyTheMostRecentlyUsedFilesStayOpen() throws IOException {
        disk.setOutOfDescriptors(true);
        for (int number = FILES - Descriptors.MAX_IDLE; number < FILES; number++) {
            assertEquals(number, read(number));
        }
        assertThrows(ScarceException.class, () -> read(FILES - Descriptors.MAX_IDLE - 1));

        disk.setOutOfDescriptors(false);
        assertEquals(0, read(0));
    }

    @Test
    void aClosedFileLeavesThePool() throws IOException {
        descriptors.close(FILES - 1);
        disk.setOutOfDescriptors(true);
        assertThrows(ScarceException.class, () -> read(FILES - 1));
    }

    @Test
    void aFileThatCannotBeReopenedIsUnavailableAndOnlyADeletedOneIsLost() throws IOException {
        Directory denied = failingToOpen(new AccessDeniedException("denied"), Set.of("open"));
        Directory moved = failingToOpen(new NoSuchFileException("moved"), Set.of("open", "hold"));
        for (Directory broken : List.of(denied, moved)) {
            assertThrows(ScarceException.class, () -> new Descriptors(broken).read(0, 0, ByteBuffer.allocate(1)));
        }

        directory.delete(ValueFile.fileName(0));
        assertThrows(NoSuchFileException.class, () -> read(0));
    }

    private Directory failingToOpen(IOException failure, Set<String> methods) {
        return proxy(Directory.class, (proxy, method, arguments) -> {
            if (methods.contains(method.getName())) {
                throw failure;
            }
            return method.invoke(directory, arguments);
        });
    }

    private int read(int number) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES);
        descriptors.read(number, 0, bytes);
        return bytes.getInt(0);
    }
}
