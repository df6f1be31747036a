package io.annulus.storage.sstable;

import io.annulus.storage.quarantine.TokenRange;

/** The index entry of one data block. Immutable. */
public final class BlockRef {

    private final int number;
    private final Footer.Part part;
    private final TokenRange range;

    BlockRef(int number, Footer.Part part, TokenRange range) {
        this.number = number;
        this.part = part;
        this.range = range;
    }

    /** The number of the block in its SSTable, from 0. */
    public int number() {
        return number;
    }

    Footer.Part part() {
        return part;
    }

    /** The tokens that the block may hold. The last one may continue in the next block. */
    TokenRange range() {
        return range;
    }

    /** Its size in the file. */
    public int bytes() {
        return part.length();
    }
}
