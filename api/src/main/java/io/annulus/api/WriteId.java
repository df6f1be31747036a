package io.annulus.api;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * The id of one write of one key, created in advance. A put or delete with it takes effect once, however often and through whichever node
 * it is retried. Store it as bytes or text with the pending write, and never use it for another key, value or context.
 *
 * @param origin the id of its issuer for this key
 * @param sequence its number within the origin, from 1
 * @param timestamp the hybrid timestamp for last-write-wins, or 0 to use the time at which the write is coordinated
 * @param ringEpoch the epoch in which it was issued; in a later one, the write can no longer be resolved as not applied
 */
public record WriteId(long origin, long sequence, long timestamp, long ringEpoch) {

    private static final int HEX = 16;

    public WriteId {
        if (sequence < 1) {
            throw new IllegalArgumentException(
                    "The sequence of a write id must be at least 1, but is " + sequence + ".");
        }
    }

    /**
     * An id from the bytes of {@link #toBytes()}.
     *
     * @throws IllegalArgumentException if they are not a write id
     */
    public static WriteId of(byte[] bytes) {
        try {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            WriteId id = new WriteId(buffer.getLong(), buffer.getLong(), buffer.getLong(), buffer.getLong());
            if (!buffer.hasRemaining()) {
                return id;
            }
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException(malformed(bytes.length + " bytes"), e);
        }
        throw new IllegalArgumentException(malformed(bytes.length + " bytes"));
    }

    /**
     * An id from the text of {@link #toString()}.
     *
     * @throws IllegalArgumentException if it is not a write id
     */
    public static WriteId parse(String text) {
        String[] parts = text.split("-", -1);
        try {
            if (parts.length == 4) {
                return new WriteId(
                        Long.parseUnsignedLong(parts[0], HEX),
                        Long.parseUnsignedLong(parts[1], HEX),
                        Long.parseUnsignedLong(parts[2], HEX),
                        Long.parseUnsignedLong(parts[3], HEX));
            }
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(malformed("'" + text + "'"), e);
        }
        throw new IllegalArgumentException(malformed("'" + text + "'"));
    }

    private static String malformed(String what) {
        return "Malformed write id (" + what + "). Copy it unchanged from where it was issued.";
    }

    /** Its 32 bytes. */
    public byte[] toBytes() {
        return ByteBuffer.allocate(4 * Long.BYTES)
                .putLong(origin)
                .putLong(sequence)
                .putLong(timestamp)
                .putLong(ringEpoch)
                .array();
    }

    /** Four hexadecimal numbers, separated by hyphens. */
    @Override
    public String toString() {
        return Long.toHexString(origin) + "-" + Long.toHexString(sequence) + "-" + Long.toHexString(timestamp) + "-"
                + Long.toHexString(ringEpoch);
    }
}
