package io.annulus.regions.tls;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FramesTest {
    private final Random random = new Random(Long.getLong("annulus.seed", 1));

    @Test
    void messagesOfAnyContentComeBackAndRepetitiveOnesShrink() throws IOException {
        Frames frames = new Frames();
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        assertTrue(frames.write(new DataOutputStream(OutputStream.nullOutputStream()), new byte[100_000]) < 1_000);
        List<byte[]> messages = Stream.generate(this::message).limit(200).toList();
        for (byte[] message : messages) {
            assertTrue(frames.write(new DataOutputStream(stream), message) <= message.length + 8);
        }
        DataInputStream in = input(stream.toByteArray());
        for (byte[] message : messages) {
            assertArrayEquals(message, Frames.read(in));
        }
    }

    @ParameterizedTest
    @CsvSource({"0,0", "-1,5", "6,5", "5,20971521", "2147483647,2147483647", "5,-1"})
    void impossibleLengthsAreRefusedByTheHeader(int length, int plainLength) {
        byte[] header =
                ByteBuffer.allocate(8).putInt(length).putInt(plainLength).array();
        assertTrue(assertThrows(IOException.class, () -> Frames.read(input(header)))
                .getMessage()
                .contains("declares"));
    }

    @Test
    void aDamagedFrameIsRefusedOrHasTheLengthThatItDeclares() throws IOException {
        int refused = 0;
        for (int round = 0; round < 3_000; round++) {
            ByteArrayOutputStream stream = new ByteArrayOutputStream();
            new Frames().write(new DataOutputStream(stream), message());
            byte[] frame = Arrays.copyOf(stream.toByteArray(), stream.size() - random.nextInt(2));
            frame[random.nextInt(random.nextBoolean() ? 8 : frame.length)] ^= (byte) (1 << random.nextInt(8));
            try {
                assertEquals(ByteBuffer.wrap(frame).getInt(4), Frames.read(input(frame)).length);
            } catch (IOException expected) {
                refused++;
            }
        }
        assertTrue(refused > 2_000, "refused " + refused);
    }

    private byte[] message() {
        byte[] message = new byte[1 + random.nextInt(1 << random.nextInt(15))];
        int symbols = 1 << random.nextInt(9);
        IntStream.range(0, message.length).forEach(i -> message[i] = (byte) random.nextInt(symbols));
        return message;
    }

    private static DataInputStream input(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }
}
