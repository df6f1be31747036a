package io.annulus.crdt;

import io.annulus.api.version.Dot;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/** Reads what {@link StateOutput} wrote. Its methods throw {@link BufferUnderflowException} at the end of the array. */
final class StateInput {

    private final ByteBuffer bytes;

    StateInput(byte[] bytes) {
        this.bytes = ByteBuffer.wrap(bytes);
    }

    int getByte() {
        return bytes.get() & 0xff;
    }

    long getNumber() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int next = getByte();
            value |= (next & 0x7fL) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw new IllegalArgumentException("a value with a number of more than 64 bits");
    }

    long getSigned() {
        long value = getNumber();
        return value >>> 1 ^ -(value & 1);
    }

    long getLong() {
        return bytes.getLong();
    }

    Dot getDot() {
        return new Dot(getLong(), getNumber());
    }

    byte[] getBytes() {
        long length = getNumber();
        if (length < 0 || length > bytes.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] value = new byte[(int) length];
        bytes.get(value);
        return value;
    }

    void requireEnd() {
        if (bytes.hasRemaining()) {
            throw new IllegalArgumentException("a value with " + bytes.remaining() + " trailing bytes");
        }
    }
}
