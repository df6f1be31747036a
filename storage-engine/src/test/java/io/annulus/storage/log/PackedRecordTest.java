package io.annulus.storage.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.storage.file.Lz4;
import io.annulus.storage.testkit.Seed;
import java.util.Random;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.Test;

class PackedRecordTest {

    private final Random random = Seed.random("PackedRecordTest");
    private final PackedRecord packed =
            new PackedRecord(LZ4Factory.fastestInstance().fastCompressor());
    private final Lz4 lz4 = new Lz4(LZ4Factory.fastestInstance());

    @Test
    void whatRepeatsItselfIsPackedAndComesBack() {
        for (int length = 64; length <= 64 << 10; length += 1 + random.nextInt(length)) {
            byte[] record = repeating(length);
            assertTrue(packed.isPacked(record), "of " + length + " bytes");
            assertTrue(packed.length() <= length - length / 8);
            assertArrayEquals(record, PackedRecord.unpack(lz4, packed.bytes(), 0, packed.length()));
        }
    }

    @Test
    void whatIsSmallOrLargeStaysAsItIs() {
        assertFalse(packed.isPacked(new byte[63]));
        assertFalse(packed.isPacked(new byte[(64 << 10) + 1]));
    }

    @Test
    void recordsThatDoNotPackAreSoonLetThroughAndTriedAgainNowAndThen() {
        byte[] noise = new byte[1000];
        random.nextBytes(noise);
        for (int i = 0; i < 1000; i++) {
            assertFalse(packed.isPacked(noise));
        }
        int untried = 0;
        while (!packed.isPacked(repeating(1000))) {
            untried++;
        }
        assertTrue(untried <= 32, untried + " records that pack were not tried");
        assertTrue(packed.isPacked(repeating(1000)), "one that packs is enough");
    }

    @Test
    void aTableThatDoesNotPackTakesNothingFromOneThatDoes() {
        byte[] noise = new byte[1000];
        random.nextBytes(noise);
        for (int i = 0; i < 300; i++) {
            assertTrue(packed.isPacked(repeating(1000)));
            assertFalse(packed.isPacked(noise));
        }
    }

    private byte[] repeating(int length) {
        byte[] record = new byte[length];
        int period = 1 + random.nextInt(20);
        for (int i = 0; i < length; i++) {
            record[i] = i < period ? (byte) random.nextInt() : record[i - period];
        }
        return record;
    }
}
