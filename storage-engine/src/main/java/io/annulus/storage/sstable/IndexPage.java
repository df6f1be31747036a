package io.annulus.storage.sstable;

import io.annulus.api.ring.Token;
import io.annulus.storage.cache.Content;
import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.quarantine.TokenRange;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The validated index entries of up to 64 consecutive data blocks, searched in their stored form. Tokens are uniform, so a search
 * interpolates and then steps over about two entries. Any thread.
 *
 * <p>The bytes of a cached page can be overwritten during a search. The search then returns anything or throws a
 * {@link RuntimeException}, but it ends.
 */
public final class IndexPage implements Content<IndexPage> {

    /** The size of an entry without its key. */
    static final int FIXED_BYTES = 28;

    /** A page ends with the entry that brings it to this size. */
    static final int FULL_BYTES = 64 * FIXED_BYTES;

    static final int TOKEN_AT = 8;
    static final int KEY_LENGTH_AT = 24;

    private static final int CRC_AT = 4;
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] bytes;
    private final int base;
    private final int length;
    private final Extent extent;

    // Copied from the extent, which saves a search three dependent loads.
    private final int firstBlock;
    private final int blocks;
    private final long firstHigh;
    private final float blocksPerToken;

    /** The blocks, bytes and tokens that a page covers, according to the {@link TopIndex}. */
    record Extent(int firstBlock, int blocks, long dataOffset, long dataBytes, TokenRange range) {}

    private IndexPage(byte[] bytes, int base, int length, Extent extent) {
        this.bytes = bytes;
        this.base = base;
        this.length = length;
        this.extent = extent;
        this.firstBlock = extent.firstBlock;
        this.blocks = extent.blocks;
        this.firstHigh = extent.range.from().high();
        this.blocksPerToken = blocks / (1f + (extent.range.to().high() - firstHigh >>> 1));
    }

    /**
     * Validates a page and keeps the array.
     *
     * @throws RuntimeException if the entries are malformed, out of order or do not match the extent
     */
    static IndexPage of(byte[] bytes, Extent extent) {
        IndexPage page = new IndexPage(bytes, 0, bytes.length, extent);
        page.validate();
        return page;
    }

    @Override
    public int size() {
        return length;
    }

    @Override
    public IndexPage copiedTo(byte[] target, int at) {
        System.arraycopy(bytes, base, target, at, length);
        return new IndexPage(target, at, length, extent);
    }

    /** The only block of this page that can hold the key. */
    public BlockRef find(EntryKey place) {
        return block(blockOf(place));
    }

    /** The number of the only block that can hold the key; the first block for a key before all. */
    int blockOf(EntryKey place) {
        int slot = Math.min(blocks - 1, (int) ((place.token().high() - firstHigh >>> 1) * blocksPerToken));
        if (isAfter(at(slot), place)) {
            do {
                slot--;
            } while (slot > 0 && isAfter(at(slot), place));
            return firstBlock + Math.max(0, slot);
        }
        while (slot + 1 < blocks && !isAfter(at(slot + 1), place)) {
            slot++;
        }
        return firstBlock + slot;
    }

    /** Whether the block of that number is in this page. */
    boolean has(int number) {
        return number >= firstBlock && number < firstBlock + blocks;
    }

    /** The entry of a block that is in this page. */
    BlockRef block(int number) {
        long offset = extent.dataOffset;
        int at = base;
        for (int before = firstBlock; before < number; before++) {
            offset += intAt(at);
            at = next(at);
        }
        Token to = extent.range.to();
        if (has(number + 1)) {
            int next = next(at);
            to = keyLength(next) > 0 ? token(next) : TokenRange.before(token(next));
        }
        return new BlockRef(
                number, new Footer.Part(offset, intAt(at), intAt(at + CRC_AT)), new TokenRange(token(at), to));
    }

    private void validate() {
        long dataBytes = 0;
        int previous = 0;
        int at = 0;
        for (int slot = 0; slot < blocks; slot++) {
            if (intAt(at) < 1 || keyLength(at) < 0 || keyLength(at) > length - at - FIXED_BYTES) {
                throw new IllegalArgumentException(
                        "block " + (firstBlock + slot) + " of the index has an invalid length");
            }
            if (slot > 0 && !isSorted(previous, at)) {
                throw new IllegalArgumentException("block " + (firstBlock + slot) + " of the index is out of order");
            }
            dataBytes += intAt(at);
            previous = at;
            at = next(at);
        }
        boolean isInRange = token(0).equals(extent.range.from()) && extent.range.contains(token(previous));
        if (at != length || dataBytes != extent.dataBytes || !isInRange) {
            throw new IllegalArgumentException(
                    "the index page of block " + firstBlock + " does not match the top-level index");
        }
    }

    private boolean isSorted(int previous, int at) {
        int order = compareToken(previous, longAt(at + TOKEN_AT), longAt(at + TOKEN_AT + Long.BYTES));
        return order < 0 || order == 0 && compareKey(previous, bytes, at + FIXED_BYTES, next(at)) < 0;
    }

    /** Whether the block of an entry begins after a place. */
    private boolean isAfter(int at, EntryKey place) {
        int order = compareToken(at, place.token().high(), place.token().low());
        return order > 0 || order == 0 && compareKey(at, place.key(), 0, place.key().length) > 0;
    }

    private int compareToken(int at, long high, long low) {
        int order = Long.compareUnsigned(longAt(at + TOKEN_AT), high);
        return order != 0 ? order : Long.compareUnsigned(longAt(at + TOKEN_AT + Long.BYTES), low);
    }

    private int compareKey(int at, byte[] other, int from, int to) {
        return Arrays.compareUnsigned(bytes, at + FIXED_BYTES, next(at), other, from, to);
    }

    /** The position of an entry. Entries have keys, and so different sizes, only where a block boundary splits a token. */
    private int at(int slot) {
        if (length == blocks * FIXED_BYTES) {
            return base + slot * FIXED_BYTES;
        }
        int at = base;
        for (int i = 0; i < slot; i++) {
            at = next(at);
        }
        return at;
    }

    private int next(int at) {
        return at + FIXED_BYTES + keyLength(at);
    }

    private int keyLength(int at) {
        return intAt(at + KEY_LENGTH_AT);
    }

    private Token token(int at) {
        return new Token(longAt(at + TOKEN_AT), longAt(at + TOKEN_AT + Long.BYTES));
    }

    private int intAt(int at) {
        return (int) INTS.get(bytes, at);
    }

    private long longAt(int at) {
        return (long) LONGS.get(bytes, at);
    }
}
