package io.annulus.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrickleSyncedFileTest {

    private static final int INTERVAL = TrickleSyncedFile.INTERVAL_BYTES;

    /** Records its length at each sync. */
    private static final class Target implements OutputFile {
        private final List<Integer> syncedAt = new ArrayList<>();
        private int length;
        private boolean isClosed;

        @Override
        public void write(ByteBuffer bytes) {
            length += bytes.remaining();
            bytes.position(bytes.limit());
        }

        @Override
        public void sync() {
            syncedAt.add(length);
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    @Test
    void syncsAtEachIntervalAndOnRequest() throws IOException {
        Target target = new Target();
        try (OutputFile file = new TrickleSyncedFile(target)) {
            for (int i = 0; i < 10; i++) {
                file.write(ByteBuffer.allocate(INTERVAL / 4));
            }
            file.sync();
        }

        assertEquals(List.of(INTERVAL, 2 * INTERVAL, 10 * INTERVAL / 4), target.syncedAt);
        assertTrue(target.isClosed);
    }
}
