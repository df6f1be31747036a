package io.annulus.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.storage.log.CommitLog;
import io.annulus.storage.log.LogSegment;
import io.annulus.storage.log.SegmentFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.RollCycles;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chronicle queues in recycled files. */
class RecycledQueueTest {

    private static final int BATCH_BYTES = 1_000_000;

    @TempDir
    private Path directory;

    private StrayFileReport files;
    private CommitLog log;

    @BeforeEach
    void openLog() {
        DiskFixture.openJvm();
        files = new StrayFileReport(new NioDirectory(directory, Syncer.FDATASYNC));
        log = new SegmentFolders(files.root(), new ChronicleSegments(Syncer.FDATASYNC));
    }

    @Test
    void chronicleReadsBothExcerptsOfARecycledFileAndNothingStale() throws IOException {
        write(1, 20);
        log.remove(1);
        assertEquals(List.of(), files.foreignEntries());
        write(2, 18);
        assertTrue(Files.exists(recycled(2)));
        Bytes<?> bytes = Bytes.allocateElasticOnHeap();
        int[] counts = new int[3];
        try (SingleChronicleQueue queue = SingleChronicleQueueBuilder.binary(log.path(2))
                        .rollCycle(RollCycles.FAST_DAILY)
                        .build();
                ExcerptTailer tailer = queue.createTailer()) {
            while (tailer.readBytes(bytes.clear())) {
                for (byte segment : bytes.toByteArray()) {
                    counts[segment]++;
                }
            }
        }
        assertEquals(0, counts[1]);
        assertEquals(18 * BATCH_BYTES, counts[2]);
    }

    @Test
    void aFileWithASecondNameIsNotOverwritten() throws IOException {
        write(1, 1);
        log.remove(1);
        write(2, 1);
        Files.createLink(directory.resolve("backup"), recycled(2));
        log.remove(2);
        assertEquals(List.of(), files.root().sub("log").list());
    }

    @Test
    void aFolderWithAForeignFileStaysWhereItIs() throws IOException {
        write(1, 1);
        Path foreign = Files.createFile(Path.of(log.path(1), "copy.cq4"));
        log.remove(1);
        write(2, 1);
        assertTrue(Files.exists(foreign));
        assertFalse(Files.exists(recycled(2)));
    }

    @Test
    void aSegmentOfUnsyncedWritesIsNotRecycled() throws IOException {
        try (LogSegment segment = log.create(1)) {
            segment.append(new byte[BATCH_BYTES], BATCH_BYTES);
        }
        log.remove(1);
        assertEquals(List.of(), files.root().sub("log").list());
    }

    private Path recycled(int number) {
        return Path.of(log.path(number), ChronicleSegment.RECYCLED_FILE);
    }

    private void write(int number, int batches) throws IOException {
        byte[] batch = new byte[BATCH_BYTES];
        Arrays.fill(batch, (byte) number);
        try (LogSegment segment = log.create(number)) {
            for (int i = 0; i < batches; i++) {
                segment.appendToSync(batch, batch.length);
            }
        }
    }
}
