package io.annulus.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class FreeSpaceTest {

    private long usable;
    private long nanos;
    private final FreeSpace space = new FreeSpace(() -> usable, () -> nanos);

    @Test
    void ampleSpaceIsReusedUntilItExpires() {
        usable = FreeSpace.AMPLE_BYTES;
        assertEquals(FreeSpace.AMPLE_BYTES, space.bytes());

        usable = 7;
        nanos += FreeSpace.REUSE_NANOS - 1;
        assertEquals(FreeSpace.AMPLE_BYTES, space.bytes());

        nanos++;
        assertEquals(7, space.bytes());
    }

    @Test
    void scarceSpaceIsNeverReused() {
        usable = FreeSpace.AMPLE_BYTES - 1;
        assertEquals(usable, space.bytes());

        usable = 0;
        assertEquals(0, space.bytes());
    }
}
