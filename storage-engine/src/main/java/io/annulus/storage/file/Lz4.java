package io.annulus.storage.file;

import java.nio.ByteBuffer;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;

/**
 * Blocks of LZ4, by a library that never sees the heap. While native code holds an array no garbage is collected, and before Java 22
 * a thread that meets this a few times in a row gets an {@link OutOfMemoryError} however empty the heap is (JDK-8192647): any thread of
 * the host. So bytes go through buffers of the calling thread, and those too many for that through the implementation in Java. Any thread.
 */
public final class Lz4 {
    /** A thread keeps two buffers of so much at most. */
    static final int MOST_BYTES = 2 << 20;

    private static final int LEAST_BYTES = 8 << 10;

    private final LZ4Compressor compressor;
    private final LZ4SafeDecompressor decompressor;
    private final ThreadLocal<ByteBuffer> sources = new ThreadLocal<>();
    private final ThreadLocal<ByteBuffer> targets = new ThreadLocal<>();

    /** On an implementation, which may be a native one. */
    public Lz4(LZ4Factory factory) {
        this(factory.fastCompressor(), factory.safeDecompressor());
    }

    Lz4(LZ4Compressor compressor, LZ4SafeDecompressor decompressor) {
        this.compressor = compressor;
        this.decompressor = decompressor;
    }

    /** The most that so many bytes become. */
    public int maxPackedBytes(int length) {
        return compressor.maxCompressedLength(length);
    }

    /** Packs the first bytes of an array to a place of another one, which has room; returns how many bytes they became. */
    public int pack(byte[] plain, int length, byte[] target, int at) {
        int most = maxPackedBytes(length);
        if (most > MOST_BYTES) {
            return LZ4Factory.safeInstance().fastCompressor().compress(plain, 0, length, target, at);
        }
        ByteBuffer packed = buffer(targets, most);
        int size = compressor.compress(buffer(sources, length).put(0, plain, 0, length), 0, length, packed, 0, most);
        packed.get(0, target, at, size);
        return size;
    }

    /**
     * Unpacks a part of a buffer to the start of an array; returns how many bytes it gave.
     *
     * @throws net.jpountz.lz4.LZ4Exception when it is no block, or gives more than {@code most} bytes
     */
    public int unpack(ByteBuffer from, int at, int length, byte[] target, int most) {
        if (Math.max(length, most) > MOST_BYTES) {
            return LZ4Factory.safeInstance()
                    .safeDecompressor()
                    .decompress(from, at, length, ByteBuffer.wrap(target), 0, most);
        }
        ByteBuffer packed = from.isDirect() ? from : buffer(sources, length).put(0, from, at, length);
        ByteBuffer plain = buffer(targets, most);
        int size = decompressor.decompress(packed, from.isDirect() ? at : 0, length, plain, 0, most);
        plain.get(0, target, 0, size);
        return size;
    }

    private static ByteBuffer buffer(ThreadLocal<ByteBuffer> kept, int length) {
        ByteBuffer buffer = kept.get();
        if (buffer == null || buffer.capacity() < length) {
            buffer = ByteBuffer.allocateDirect(2 * Integer.highestOneBit(Math.max(LEAST_BYTES, length) - 1));
            kept.set(buffer);
        }
        return buffer;
    }
}
