package io.annulus.benchmarks.peers;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;
import net.jpountz.lz4.LZ4Factory;
import peers.storage.Data;
import peers.storage.Engine;

/**
 * No engine, but what one has to do at least for a read of a large value that is packed on the disk: a map of offsets, {@code pread}
 * ({@code -Dfloor.mapped=true}: a mapping of the first 2 GiB),
 * LZ4, a copy, and one CRC32C ({@code -Dfloor.unchecked=true}: none). Its cache costs nothing and cannot be bettered: it is filled between
 * the rows, with the keys that the harness is going to ask for most. Only its rows of reads mean anything. It spares itself the
 * copy that keeps native code off the heap, and so needs the flags that README.md names. Any thread.
 */
public final class ReadFloor implements Engine {
    private static final boolean IS_CHECKED = !Boolean.getBoolean("floor.unchecked");
    private static final boolean IS_MAPPED = Boolean.getBoolean("floor.mapped");
    private static final int MOST_BYTES = 128 << 10;
    private static final int UNCACHED = -1;

    /** With it the harness makes the number of a key of its rank. */
    private static final long SCRAMBLE = 0x5bd1e995;

    /** By the first eight bytes of keys. The harness opens a directory again with another instance, and nothing is recovered here. */
    private static final Map<Long, Value> VALUES = new ConcurrentHashMap<>();

    private final LZ4Factory lz4 = LZ4Factory.nativeInstance();
    private final ThreadLocal<ByteBuffer> buffers =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(MOST_BYTES));
    private final ThreadLocal<byte[]> arrays = ThreadLocal.withInitial(() -> new byte[MOST_BYTES]);
    private FileChannel file;
    private byte[] cache;
    private ByteBuffer mapped = ByteBuffer.allocate(0);

    private record Value(long offset, int packedBytes, int bytes, int crc, int cachedAt) {
        Value at(int place) {
            return new Value(offset, packedBytes, bytes, crc, place);
        }
    }

    @Override
    public void open(Path dir, Settings settings) throws IOException {
        file = FileChannel.open(
                dir.resolve("values"), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        cache = new byte[Math.toIntExact(settings.blockCacheBytes())];
        if (file.size() == 0) {
            VALUES.clear();
        }
        emptyCache();
    }

    @Override
    public synchronized void put(byte[] key, byte[] value) throws IOException {
        byte[] packed = arrays.get();
        int length = lz4.fastCompressor().compress(value, packed);
        long offset = file.size();
        file.write(ByteBuffer.wrap(packed, 0, length), offset);
        VALUES.put(number(key), new Value(offset, length, value.length, crc(value, 0, value.length), UNCACHED));
    }

    @Override
    public byte[] get(byte[] key) throws IOException {
        Value value = VALUES.get(number(key));
        if (value == null) {
            return null;
        }
        byte[] bytes = value.cachedAt == UNCACHED ? read(value) : cache;
        int from = Math.max(0, value.cachedAt);
        byte[] copy = Arrays.copyOfRange(bytes, from, from + value.bytes);
        if (IS_CHECKED && crc(bytes, from, value.bytes) != value.crc) {
            throw new IOException("the value at offset " + value.offset + " does not match its checksum");
        }
        return copy;
    }

    @Override
    public void delete(byte[] key) {
        VALUES.remove(number(key));
    }

    /** Fills the cache; while nobody reads. */
    @Override
    public void flush() throws IOException {
        file.force(false);
        if (IS_MAPPED) {
            mapped = file.map(FileChannel.MapMode.READ_ONLY, 0, Math.min(Integer.MAX_VALUE, file.size()));
        }
        emptyCache();
        int filled = 0;
        for (long rank = 0; rank < VALUES.size(); rank++) {
            long number = 2L * Math.floorMod(Data.mix(rank + SCRAMBLE), VALUES.size()) + 1;
            Value value = VALUES.get(number);
            if (value != null && value.cachedAt == UNCACHED && value.bytes <= cache.length - filled) {
                System.arraycopy(read(value), 0, cache, filled, value.bytes);
                VALUES.put(number, value.at(filled));
                filled += value.bytes;
            }
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private byte[] read(Value value) throws IOException {
        ByteBuffer packed = packed(value);
        byte[] plain = arrays.get();
        lz4.safeDecompressor().decompress(packed, 0, value.packedBytes, ByteBuffer.wrap(plain), 0, value.bytes);
        return plain;
    }

    private ByteBuffer packed(Value value) throws IOException {
        if (value.offset + value.packedBytes <= mapped.limit()) {
            return mapped.slice((int) value.offset, value.packedBytes);
        }
        ByteBuffer packed = buffers.get().clear().limit(value.packedBytes);
        file.read(packed, value.offset);
        return packed;
    }

    private static void emptyCache() {
        VALUES.replaceAll((number, value) -> value.at(UNCACHED));
    }

    private static long number(byte[] key) {
        return ByteBuffer.wrap(key).getLong();
    }

    private static int crc(byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }
}
