package io.annulus.crdt;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.type.Change;
import io.annulus.api.type.DataType;
import io.annulus.api.type.Increment;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class StateCodecTest {

    private static final byte[] FIELD = {'f'};

    /** As version 0.1 wrote it: a count of 5 and 3 above a gap, and the values a and b. */
    private static final String FORMAT_1 = "a102"
            + "010166" + "02" + "0000000000000007" + "010a00" + "0000000000000009" + "0000010306" + "00"
            + "01" + "0000000000000007" + "02" + "00"
            + "02" + "0166" + "01" + "0000000000000007" + "01" + "0161" + "0167" + "01" + "0000000000000007" + "02"
            + "0162";

    private static TypedState sample() {
        Composition composition = new Composition(new TypedState(DataType.MAP), new Writer(7), 8);
        composition.apply(List.of(
                new Change.Add(FIELD, 2),
                new Change.Add(FIELD, 3),
                new Change.AddOnce(FIELD, new Increment(9, 3, 3)),
                new Change.Put(FIELD, new byte[] {'a'}),
                new Change.Put(new byte[] {'g'}, new byte[] {'b'})));
        return composition.state;
    }

    @Test
    void formatIsThatOfTheFirstVersion() {
        assertEquals(FORMAT_1, HexFormat.of().formatHex(StateCodec.encode(sample())));
        byte[] old = HexFormat.of().parseHex(FORMAT_1);
        assertArrayEquals(old, StateCodec.encode(StateCodec.decode(old)));
    }

    @Test
    void whatIsNoStateIsNamed() {
        refused("a value of 5 bytes that is not a CRDT", "hello".getBytes(StandardCharsets.UTF_8));
        refused("type 99, which this release does not support", new byte[] {(byte) 0xa1, 99, 0});
        byte[] state = StateCodec.encode(sample());
        refused("1 trailing bytes", Arrays.copyOf(state, state.length + 1));
        for (int length = 0; length < state.length; length++) {
            byte[] cut = Arrays.copyOf(state, length);
            assertThrows(IllegalArgumentException.class, () -> StateCodec.decode(cut));
        }
    }

    @Test
    void damagedStatesAreRefusedOrReadButNothingElse() {
        Random random = new Random(1);
        byte[] state = StateCodec.encode(sample());
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] damaged = state.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                StateCodec.decode(damaged).view();
            } catch (IllegalArgumentException e) {
                refused++;
            }
        }
        assertTrue(refused > 0);
    }

    private static void refused(String text, byte[] bytes) {
        String message = assertThrows(IllegalArgumentException.class, () -> StateCodec.decode(bytes))
                .getMessage();
        assertTrue(message.contains(text), message);
    }
}
