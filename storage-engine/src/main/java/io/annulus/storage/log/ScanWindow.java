package io.annulus.storage.log;

import io.annulus.storage.file.InputFile;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** A window that slides over a file from start to end. */
final class ScanWindow {

    /** What a processor keeps near while it is copied and read. */
    private static final int CHUNK = 256 << 10;

    /**
     * Zeros are compared in pieces of this size: most of the file behind the end of the log is nothing else. In a young process larger
     * pieces take longer: the comparison is interpreted until it was called some hundred times.
     */
    private static final byte[] ZEROS = new byte[4 << 10];

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LOW_BITS = 0x0101010101010101L;

    private final InputFile file;
    private final long size;
    private ByteBuffer buffer = ByteBuffer.allocate(CHUNK);
    private long start;

    ScanWindow(InputFile file) throws IOException {
        this.file = file;
        this.size = file.size();
        buffer.limit(0);
    }

    long size() {
        return size;
    }

    /**
     * The bytes from a place on, at least as many as asked for or up to the end of the file; always the same buffer, so that what the
     * call before gave is gone.
     */
    ByteBuffer at(long position, int bytes) throws IOException {
        int wanted = (int) Math.min(bytes, size - position);
        if (position < start || position + wanted > start + buffer.limit()) {
            fill(position, wanted);
        }
        return buffer.position((int) (position - start));
    }

    /** The place of the next four bytes that are these, none of them zero, or at least {@code end} if none lie before it. */
    long findMagic(long from, int magic, long end) throws IOException {
        long position = from;
        while (position + Integer.BYTES <= end) {
            ByteBuffer bytes = at(position, Integer.BYTES);
            int found = indexOf(magic, bytes.array(), bytes.position(), bytes.limit());
            if (found >= 0) {
                return start + found;
            }
            position += Math.max(1, bytes.remaining() - (Integer.BYTES - 1));
        }
        return size;
    }

    private static int indexOf(int magic, byte[] bytes, int from, int end) {
        int at = from;
        while (at <= end - Integer.BYTES) {
            int word = (int) INT.get(bytes, at);
            if (word == magic) {
                return at;
            }
            at = word == 0 ? endOfZeros(bytes, at + Integer.BYTES, end) : nextCandidate(magic, bytes, at + 1, end);
        }
        return -1;
    }

    /** Skips words that are not zero and lack the magic's first byte, because a recycled file is full of stale bytes. */
    private static int nextCandidate(int magic, byte[] bytes, int from, int end) {
        long firstBytes = (magic >>> 24) * LOW_BITS;
        int at = from;
        while (at <= end - Long.BYTES) {
            long word = (long) LONG.get(bytes, at);
            if (word == 0) {
                break;
            }
            // Finds the first zero byte as in Warren, "Hacker's Delight", section 6-1.
            long difference = word ^ firstBytes;
            long matches = (difference - LOW_BITS) & ~difference & (LOW_BITS << 7);
            if (matches != 0) {
                return at + Long.numberOfTrailingZeros(matches) / Byte.SIZE;
            }
            at += Long.BYTES;
        }
        return at;
    }

    private static int endOfZeros(byte[] bytes, int from, int end) {
        int at = from;
        while (at < end) {
            int length = Math.min(ZEROS.length, end - at);
            int differs = Arrays.mismatch(bytes, at, at + length, ZEROS, 0, length);
            if (differs >= 0) {
                return at + differs;
            }
            at += length;
        }
        return end;
    }

    private void fill(long position, int wanted) throws IOException {
        if (buffer.capacity() < wanted) {
            buffer = ByteBuffer.allocate(wanted);
        }
        buffer.clear().limit((int) Math.min(buffer.capacity(), size - position));
        file.read(position, buffer);
        buffer.flip();
        start = position;
    }
}
