package io.annulus.regions.tls;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Messages on a stream. A frame is an i32 with the number of bytes that follow the header, an i32 with the length of the message, and the message. It
 * is compressed with zlib if the two differ. One thread may write while another one reads.
 */
final class Frames {
    /** Room for the largest record that a node takes. */
    static final int MOST_BYTES = 20 << 20;

    private static final int LEAST_COMPRESSED_BYTES = 256;
    private static final int LARGE_BYTES = 8 << 10;

    /** After a large message that shrank by less than a tenth, so many large ones are sent as they are. */
    private static final int SKIPPED = 32;

    private int skipping;

    /** Returns the size of the frame. */
    int write(DataOutputStream out, byte[] message) throws IOException {
        boolean isLarge = message.length >= LARGE_BYTES;
        boolean isTried = message.length >= LEAST_COMPRESSED_BYTES && !(isLarge && skipping-- > 0);
        byte[] sent = isTried ? compressed(message) : message;
        if (isTried && isLarge) {
            skipping = sent.length > message.length - message.length / 10 ? SKIPPED : 0;
        }
        out.writeInt(sent.length);
        out.writeInt(message.length);
        out.write(sent);
        return 2 * Integer.BYTES + sent.length;
    }

    /** Both lengths are checked before anything is allocated. */
    static byte[] read(DataInputStream in) throws IOException {
        int length = in.readInt();
        int plainLength = in.readInt();
        if (length < 1 || length > plainLength || plainLength > MOST_BYTES) {
            throw new IOException(
                    "a frame declares " + length + " and " + plainLength + " bytes; the limit is " + MOST_BYTES);
        }
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("the connection ended within a frame");
        }
        return length == plainLength ? bytes : inflated(bytes, plainLength);
    }

    private static byte[] compressed(byte[] message) {
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        try {
            deflater.setInput(message);
            deflater.finish();
            byte[] smaller = new byte[message.length - 1];
            int length = deflater.deflate(smaller);
            return deflater.finished() ? Arrays.copyOf(smaller, length) : message;
        } finally {
            deflater.end();
        }
    }

    private static byte[] inflated(byte[] bytes, int plainLength) throws IOException {
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(bytes);
            byte[] message = new byte[plainLength];
            if (inflater.inflate(message) != plainLength
                    || inflater.inflate(new byte[1]) != 0
                    || !inflater.finished()) {
                throw new IOException("a frame does not hold the " + plainLength + " bytes that it declares");
            }
            return message;
        } catch (DataFormatException e) {
            throw new IOException("a frame cannot be decompressed: " + e.getMessage(), e);
        } finally {
            inflater.end();
        }
    }
}
