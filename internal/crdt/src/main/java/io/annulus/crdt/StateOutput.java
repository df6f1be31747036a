package io.annulus.crdt;

import io.annulus.api.version.Dot;
import java.io.ByteArrayOutputStream;

/** Writes the numbers and arrays of a state. */
final class StateOutput {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);

    void putByte(int value) {
        bytes.write(value);
    }

    /** A number from 0 on, or any other taken as unsigned. */
    void putNumber(long value) {
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            bytes.write((int) (rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        bytes.write((int) rest);
    }

    void putSigned(long value) {
        putNumber(value << 1 ^ value >> 63);
    }

    void putLong(long value) {
        for (int shift = 56; shift >= 0; shift -= 8) {
            bytes.write((int) (value >>> shift));
        }
    }

    void putDot(Dot dot) {
        putLong(dot.origin());
        putNumber(dot.sequence());
    }

    void putBytes(byte[] value) {
        putNumber(value.length);
        bytes.write(value, 0, value.length);
    }

    byte[] toBytes() {
        return bytes.toByteArray();
    }
}
