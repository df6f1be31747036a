package io.annulus.storage.memory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.storage.file.Directory;
import io.annulus.storage.file.InputFile;
import io.annulus.storage.file.OutputFile;
import io.annulus.storage.file.ScarceException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MemoryDirectoryTest {

    private static final int CAPACITY = 3 * MemoryFile.PAGE_BYTES;

    private final Directory root = new MemoryDirectory(CAPACITY);

    @Test
    void aFileKeepsItsSpaceUntilItsLastNameAndReaderAreGone() throws IOException {
        byte[] content = new byte[CAPACITY];
        new Random(1).nextBytes(content);
        write("a", ByteBuffer.wrap(content));
        root.sub("one").make();
        root.link("a", root.sub("one"));
        root.delete("a");
        root.rename("one", "two");
        assertEquals(List.of("two"), root.list());
        assertThrows(IOException.class, () -> root.delete("two"));

        try (InputFile file = root.sub("two").open("a")) {
            root.sub("two").delete("a");
            ByteBuffer read = ByteBuffer.allocate(CAPACITY - 7);
            file.read(7, read);
            assertArrayEquals(Arrays.copyOfRange(content, 7, CAPACITY), read.array());
            assertThrows(EOFException.class, () -> file.read(8, read.clear()));
            assertEquals(0, root.usableBytes());
        }
        assertEquals(CAPACITY, root.usableBytes());
    }

    @Test
    void aWriteStopsAtTheCapacityAndAReplacedFileFreesItsSpace() throws IOException {
        ByteBuffer tooLong = ByteBuffer.allocate(CAPACITY + 5);
        assertThrows(ScarceException.class, () -> write("a", tooLong));
        assertEquals(5, tooLong.remaining());

        write("b", ByteBuffer.allocate(0));
        root.rename("b", "a");

        assertEquals(CAPACITY, root.usableBytes());
    }

    private void write(String name, ByteBuffer content) throws IOException {
        try (OutputFile file = root.create(name)) {
            file.write(content);
        }
    }
}
