package io.annulus.storage.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.storage.testkit.Seed;
import java.util.Random;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.Test;

class LogCompressorTest {

    private final Random random = Seed.random("LogCompressorTest");

    @Test
    void noRecordNeedsThoseBeforeIt() {
        requireEachUnpacksAlone(LZ4Factory.fastestInstance());
    }

    @Test
    void recordsArePackedWithoutTheNativeLibraryToo() {
        requireEachUnpacksAlone(LZ4Factory.safeInstance());
    }

    private void requireEachUnpacksAlone(LZ4Factory factory) {
        byte[] phrase = new byte[20];
        random.nextBytes(phrase);
        try (LogCompressor compressor = new LogCompressor(factory)) {
            for (int i = 0; i < 500; i++) {
                byte[] record = new byte[100 + random.nextInt(1 << random.nextInt(17))];
                for (int at = 0; at < record.length; at++) {
                    record[at] = phrase[(i + at) % phrase.length];
                }

                byte[] packed = compressor.lz4().compress(record);

                assertTrue(packed.length < record.length);
                assertArrayEquals(record, factory.safeDecompressor().decompress(packed, record.length));
            }
        }
    }
}
