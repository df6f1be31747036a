package io.annulus.transport.seal;

import java.nio.ByteBuffer;

/** Cuts a long sealed datagram into packets of one length, and finds the packets in a read that the kernel has coalesced. */
public final class Segments {

    /** The most plaintext in a long datagram. With the headers of its segments it still fits one UDP send. */
    public static final int MAX_PLAIN_BYTES = 60 << 10;

    static final int NUMBER = 4;
    static final int OFFSET = 12;
    static final int TOTAL = 14;

    /** The limit of Linux for one send. */
    private static final int MAX_SEGMENTS = 64;

    /** The length of every datagram that Aeron sends to a node's port is a multiple of this. */
    private static final int ALIGNMENT = 8;

    private Segments() {}

    /** The most plaintext that one send can carry in packets of the given length. */
    public static int maxPlainBytes(int packetBytes) {
        return Math.min(MAX_PLAIN_BYTES, MAX_SEGMENTS * (packetBytes - SealFormat.HEADER) - Sealing.overhead());
    }

    /** Appends the segments of a sealed datagram. All but the last have {@code packetBytes}. */
    static void cut(byte[] datagram, int length, int packetBytes, ByteBuffer out) {
        int number = (int) ByteBuffer.wrap(datagram).getLong(SealFormat.NUMBER);
        int step = packetBytes - SealFormat.HEADER;
        for (int offset = 0; offset < length; offset += step) {
            out.putInt(SealFormat.SEGMENT).putInt(number).putInt(0);
            out.putShort((short) offset).putShort((short) length);
            out.put(datagram, offset, Math.min(step, length - offset));
        }
    }

    /**
     * The length of the packets in one read, of which only the last may be shorter.
     *
     * <p>With {@code UDP_GRO}, Linux joins any consecutive packets of a sender, not only segments, and reports their length in a control
     * message that Java cannot read. This method therefore looks for the second header. Ciphertext matches one with a probability of
     * 2<sup>-64</sup> at each place, and is then dropped and retransmitted.
     */
    public static int packetBytes(ByteBuffer read, int length) {
        if (length < 2 * SealFormat.HEADER || !isHeader(read, 0, length)) {
            return length;
        }
        int step = read.getInt(0) == SealFormat.CALL ? 1 : ALIGNMENT;
        // Starts behind the header of the datagram, which follows that of its first segment.
        for (int at = 2 * SealFormat.HEADER; at <= length - SealFormat.HEADER; at += step) {
            if (isHeader(read, at, length)) {
                return at;
            }
        }
        return length;
    }

    private static boolean isHeader(ByteBuffer read, int at, int end) {
        int magic = read.getInt(at);
        if (magic == SealFormat.SEALED || magic == SealFormat.SEGMENT) {
            // A session ends before its numbers need more than 32 bits.
            return read.getInt(at + SealFormat.NUMBER) == 0;
        }
        return magic == SealFormat.CALL
                && at + SealFormat.HEADER + Long.BYTES <= end
                && read.getLong(at + SealFormat.NUMBER) == read.getLong(at + SealFormat.HEADER);
    }
}
