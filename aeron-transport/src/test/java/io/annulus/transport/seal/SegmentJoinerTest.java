package io.annulus.transport.seal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.transport.frame.DroppedFrameException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SegmentJoinerTest {

    private static final int PACKET = 544;
    private static final int LENGTH = 3 * (PACKET - SealFormat.HEADER);

    private final SegmentJoiner joiner = new SegmentJoiner();

    @Test
    void sendersInterleaveAndOneTooManyDisplacesTheOldest() throws DroppedFrameException {
        for (int index = 0; index < 2; index++) {
            for (int sender = 0; sender <= SegmentJoiner.MAX_INCOMPLETE; sender++) {
                assertEquals(0, add(sender, segments(sender), index));
            }
        }
        assertEquals(0, add(0, segments(0), 2));
        for (int sender = 1; sender <= SegmentJoiner.MAX_INCOMPLETE; sender++) {
            assertEquals(LENGTH, add(sender, segments(sender), 2));
            assertArrayEquals(datagram(sender), Arrays.copyOf(joiner.joined(), LENGTH));
        }
    }

    @Test
    void aLostSegmentLosesOnlyItsDatagram() throws DroppedFrameException {
        assertEquals(0, add(1, segments(1), 0, 2));
        assertEquals(0, add(1, segments(2), 1, 2));
        assertEquals(LENGTH, add(1, segments(3), 0, 0, 1, 1, 2, 2));
        assertArrayEquals(datagram(3), Arrays.copyOf(joiner.joined(), LENGTH));
    }

    @Test
    void anIncompleteDatagramSurvivesOneExpiryButNotTwo() throws DroppedFrameException {
        add(1, segments(1), 0, 1);
        add(2, segments(2), 0, 1);
        joiner.expire();
        assertEquals(LENGTH, add(1, segments(1), 2));
        joiner.expire();
        assertEquals(0, add(2, segments(2), 2));
    }

    @Test
    void impossibleLengthsAreRefused() {
        for (char total : new char[] {0, 100, 65_535}) {
            assertThrows(DroppedFrameException.class, () -> add(1, segments(1).putChar(Segments.TOTAL, total), 0));
        }
    }

    private int add(int sender, ByteBuffer segments, int... indexes) throws DroppedFrameException {
        InetSocketAddress from = new InetSocketAddress(InetAddress.getLoopbackAddress(), sender);
        int joined = 0;
        for (int index : indexes) {
            joined += joiner.add(segments, index * PACKET, PACKET, from);
        }
        return joined;
    }

    private static ByteBuffer segments(int seed) {
        ByteBuffer segments = ByteBuffer.allocate(3 * PACKET);
        Segments.cut(datagram(seed), LENGTH, PACKET, segments);
        return segments;
    }

    private static byte[] datagram(int seed) {
        byte[] bytes = new byte[LENGTH];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }
}
