package io.annulus.versioning;

import java.util.function.Function;

/** The ranks of a causal record of kind 4, which follow its values: the latest overwrite, and the inherited ranks by the index of their sibling. */
final class RankTable {

    static final int ENTRY_BYTES = Integer.BYTES + Rank.BYTES;

    private RankTable() {}

    /** 0 if the record needs no table. */
    static int sizeOf(CausalRecord record) {
        int inherited = 0;
        for (Cell cell : record.siblings()) {
            inherited += cell.hasInheritedRank() ? 1 : 0;
        }
        return inherited == 0 && record.overwrite().isNone() ? 0 : Rank.BYTES + ENTRY_BYTES * inherited;
    }

    static void write(byte[] bytes, int offset, CausalRecord record) {
        int at = record.overwrite().writeTo(bytes, offset);
        for (int i = 0; i < record.siblings().size(); i++) {
            Cell cell = record.siblings().get(i);
            if (cell.hasInheritedRank()) {
                Bytes.putInt(bytes, at, i);
                at = cell.rank().writeTo(bytes, at + Integer.BYTES);
            }
        }
    }

    /** Gives the cells their inherited ranks, and returns that of the latest overwrite. Only the one encoding of a record is accepted. */
    static Rank read(byte[] bytes, int offset, int end, Cell[] cells, Function<String, RuntimeException> error) {
        int entryBytes = end - offset - Rank.BYTES;
        if (entryBytes < 0 || entryBytes % ENTRY_BYTES != 0) {
            throw error.apply("its ranks have an invalid length of " + (end - offset) + " bytes");
        }
        Rank overwrite = Rank.readFrom(bytes, offset);
        if (entryBytes == 0 && overwrite.isNone()) {
            throw error.apply("its table of ranks is empty");
        }
        int last = -1;
        for (int at = offset + Rank.BYTES; at < end; at += ENTRY_BYTES) {
            int index = Bytes.getInt(bytes, at);
            Rank rank = Rank.readFrom(bytes, at + Integer.BYTES);
            if (index <= last || index >= cells.length || rank.equals(cells[index].rank())) {
                throw error.apply("the rank at byte " + at + " is out of order or needless");
            }
            cells[index] = cells[index].ranked(rank);
            last = index;
        }
        return overwrite;
    }
}
