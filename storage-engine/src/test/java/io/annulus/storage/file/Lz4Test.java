package io.annulus.storage.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.annulus.storage.testkit.Seed;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.junit.jupiter.api.Test;

class Lz4Test {
    private static final LZ4Factory LIBRARY = LZ4Factory.fastestInstance();
    private static final int AT = 5;

    private final Random random = Seed.random("Lz4Test");
    private final Lz4 lz4 = new Lz4(new Packer(), new Unpacker());

    @Test
    void bytesOfAnyLengthComeBackAndTheLibraryNeverSeesTheHeap() {
        for (int length : new int[] {1, 8192, 8193, 100_000, Lz4.MOST_BYTES, Lz4.MOST_BYTES + 1, 100}) {
            byte[] plain = new byte[length];
            for (int i = 0; i < length; i++) {
                plain[i] = (byte) random.nextInt(4);
            }
            byte[] packed = new byte[AT + lz4.maxPackedBytes(length)];

            int size = lz4.pack(plain, length, packed, AT);

            for (ByteBuffer from : List.of(
                    ByteBuffer.wrap(packed),
                    ByteBuffer.allocateDirect(packed.length).put(0, packed))) {
                byte[] back = new byte[length];
                assertEquals(length, lz4.unpack(from, AT, size, back, length));
                assertArrayEquals(plain, back);
                assertThrows(LZ4Exception.class, () -> lz4.unpack(from, AT, size, back, length - 1));
            }
        }
    }

    private static final class Packer extends LZ4Compressor {
        @Override
        public int compress(byte[] from, int at, int length, byte[] to, int toAt, int most) {
            return fail("it was given arrays");
        }

        @Override
        public int compress(ByteBuffer from, int at, int length, ByteBuffer to, int toAt, int most) {
            assertTrue(from.isDirect() && to.isDirect());
            return LIBRARY.fastCompressor().compress(from, at, length, to, toAt, most);
        }
    }

    private static final class Unpacker extends LZ4SafeDecompressor {
        @Override
        public int decompress(byte[] from, int at, int length, byte[] to, int toAt, int most) {
            return fail("it was given arrays");
        }

        @Override
        public int decompress(ByteBuffer from, int at, int length, ByteBuffer to, int toAt, int most) {
            assertTrue(from.isDirect() && to.isDirect());
            return LIBRARY.safeDecompressor().decompress(from, at, length, to, toAt, most);
        }
    }
}
