package io.annulus.storage.merkle;

import io.annulus.api.ring.Token;
import io.annulus.spi.storage.TokenPrefix;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The leaf hashes of one table. A leaf is either current or stale. They are held in pages of {@value #PAGE_LEAVES}, so that a node
 * pays only for its own arcs. One thread.
 *
 * <p>The encoding is big endian: u8 format 1, i64 log sequence, u8 bits, u8 whether missing pages are stale, i32 pages; then for each
 * page its i64 number, a bitmap of the stale leaves, a bitmap of the leaves that are not 0, and the i64 hashes of the latter.
 */
public final class Leaves {
    private static final byte FORMAT = 1;
    private static final int PAGE_BITS = 10;
    private static final int PAGE_LEAVES = 1 << PAGE_BITS;
    private static final int BITMAP_BYTES = PAGE_LEAVES / Byte.SIZE;
    private static final int HEADER_BYTES = 15;

    /** A stale leaf has the hash 0. */
    private record Page(long[] sums, BitSet stale) {}

    private final int bits;
    private final boolean areMissingStale;
    private final NavigableMap<Long, Page> pages = new TreeMap<>();

    private Leaves(int bits, boolean areMissingStale) {
        this.bits = bits;
        this.areMissingStale = areMissingStale;
    }

    /** The leaves of a table without records. */
    public static Leaves empty(int bits) {
        return new Leaves(bits, false);
    }

    /** The leaves of a table whose records are unknown. */
    public static Leaves stale(int bits) {
        return new Leaves(bits, true);
    }

    /** The length of a leaf's prefix. */
    public int bits() {
        return bits;
    }

    /** The leaf of a token. */
    public long leafOf(Token token) {
        return TokenPrefix.indexOf(token, bits);
    }

    /** Whether the hash of a leaf is unknown. */
    public boolean isStale(long leaf) {
        Page page = pages.get(leaf >>> PAGE_BITS);
        return page == null ? areMissingStale : page.stale().get(offset(leaf));
    }

    /** The hash of a current leaf. */
    public long sum(long leaf) {
        Page page = pages.get(leaf >>> PAGE_BITS);
        return page == null ? 0 : page.sums()[offset(leaf)];
    }

    /** Sets the hash of a leaf, which makes it current. */
    public void set(long leaf, long sum) {
        Page page = pageOf(leaf);
        page.sums()[offset(leaf)] = sum;
        page.stale().clear(offset(leaf));
    }

    /** Marks one leaf as stale. */
    public void invalidate(long leaf) {
        Page page = pageOf(leaf);
        page.sums()[offset(leaf)] = 0;
        page.stale().set(offset(leaf));
    }

    /** Marks the leaves of a range as stale, except in pages that never had a record. */
    public void invalidate(Token first, Token last) {
        long from = leafOf(first);
        long to = leafOf(last);
        pages.subMap(from >>> PAGE_BITS, true, to >>> PAGE_BITS, true).forEach((number, page) -> {
            int start = offset(Math.max(from, number << PAGE_BITS));
            int end = offset(Math.min(to, (number + 1 << PAGE_BITS) - 1)) + 1;
            Arrays.fill(page.sums(), start, end, 0);
            page.stale().set(start, end);
        });
    }

    /** The leaves as bytes, valid for the SSTables that hold the table's records up to a log sequence. */
    public byte[] encode(long sequence) {
        int pageBytes = Long.BYTES + 2 * BITMAP_BYTES + PAGE_LEAVES * Long.BYTES;
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + pages.size() * pageBytes);
        out.put(FORMAT)
                .putLong(sequence)
                .put((byte) bits)
                .put((byte) (areMissingStale ? 1 : 0))
                .putInt(pages.size());
        pages.forEach((number, page) -> {
            BitSet used = new BitSet(PAGE_LEAVES);
            for (int i = 0; i < PAGE_LEAVES; i++) {
                used.set(i, page.sums()[i] != 0);
            }
            out.putLong(number);
            out.put(Arrays.copyOf(page.stale().toByteArray(), BITMAP_BYTES));
            out.put(Arrays.copyOf(used.toByteArray(), BITMAP_BYTES));
            used.stream().forEach(i -> out.putLong(page.sums()[i]));
        });
        return Arrays.copyOf(out.array(), out.position());
    }

    /**
     * Reads what {@link #encode} wrote and a checksum has confirmed. All leaves are stale if it was written for another sequence.
     *
     * @return empty for another format
     */
    public static Optional<Leaves> decode(byte[] bytes, long sequence) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (bytes.length < HEADER_BYTES || in.get() != FORMAT) {
            return Optional.empty();
        }
        if (in.getLong() != sequence) {
            return Optional.of(stale(in.get()));
        }
        Leaves leaves = new Leaves(in.get(), in.get() == 1);
        for (int left = in.getInt(); left > 0; left--) {
            long number = in.getLong();
            Page page = new Page(new long[PAGE_LEAVES], bitmap(in));
            bitmap(in).stream().forEach(i -> page.sums()[i] = in.getLong());
            leaves.pages.put(number, page);
        }
        return Optional.of(leaves);
    }

    private static BitSet bitmap(ByteBuffer in) {
        byte[] bytes = new byte[BITMAP_BYTES];
        in.get(bytes);
        return BitSet.valueOf(bytes);
    }

    private Page pageOf(long leaf) {
        return pages.computeIfAbsent(leaf >>> PAGE_BITS, number -> {
            BitSet stale = new BitSet(PAGE_LEAVES);
            stale.set(0, PAGE_LEAVES, areMissingStale);
            return new Page(new long[PAGE_LEAVES], stale);
        });
    }

    private static int offset(long leaf) {
        return (int) leaf & PAGE_LEAVES - 1;
    }

    /** The first stale leaf from one to another, or {@code last + 1} if all of them are current. */
    public long firstStale(long first, long last) {
        for (long leaf = first; leaf <= last; leaf = endOfPage(leaf)) {
            Page page = pages.get(leaf >>> PAGE_BITS);
            int stale = page == null
                    ? areMissingStale ? offset(leaf) : -1
                    : page.stale().nextSetBit(offset(leaf));
            if (stale >= 0) {
                return Math.min(leaf - offset(leaf) + stale, last + 1);
            }
        }
        return last + 1;
    }

    /** Adds the hashes of consecutive current leaves to sums, {@code 2^groupBits} leaves to each. */
    public void addTo(long[] sums, long first, int groupBits) {
        long last = first + ((long) sums.length << groupBits) - 1;
        pages.subMap(first >>> PAGE_BITS, true, last >>> PAGE_BITS, true).forEach((number, page) -> {
            long end = Math.min(last + 1, number + 1 << PAGE_BITS);
            for (long leaf = Math.max(first, number << PAGE_BITS); leaf < end; leaf++) {
                sums[(int) (leaf - first >>> groupBits)] += page.sums()[offset(leaf)];
            }
        });
    }

    private static long endOfPage(long leaf) {
        return leaf - offset(leaf) + PAGE_LEAVES;
    }
}
