package io.annulus.versioning;

import io.annulus.api.version.Dot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Splits a causal record into parts whose join is the record. Pure.
 *
 * <p>A part that has seen a dot and lacks its value deletes that value. So every part holds all live siblings that its context
 * covers: the first parts carry siblings and only their own dots, the later ones the dots that were overwritten.
 */
final class RecordSplit {

    /** A sibling's header and its dot in the context. */
    private static final int SIBLING_BYTES = 52;

    /** Header and checksum of a record. */
    private static final int RECORD_BYTES = 26;

    /**
     * How many sequences at the top of a vector entry may be listed one by one. Siblings further down were written by one owner
     * on top of each other, so they fitted into one record.
     */
    private static final int MOST_LISTED = DotTable.MAX_ENTRIES / 8;

    private final CausalRecord record;
    private final Set<Dot> live;
    private final List<CausalRecord> parts = new ArrayList<>();

    private RecordSplit(CausalRecord record) {
        this.record = record;
        this.live = record.siblings().stream().map(Cell::dot).collect(Collectors.toSet());
    }

    static List<CausalRecord> of(CausalRecord record, int maxBytes) {
        RecordSplit split = new RecordSplit(record);
        split.addSiblings(maxBytes);
        split.addOverwritten();
        return split.parts;
    }

    private void addSiblings(int maxBytes) {
        List<Cell> batch = new ArrayList<>();
        int rankBytes = RankTable.sizeOf(record) == 0 ? 0 : Rank.BYTES;
        long bytes = RECORD_BYTES + rankBytes;
        for (Cell cell : record.siblings()) {
            int cellBytes = SIBLING_BYTES + cell.length() + (cell.hasInheritedRank() ? RankTable.ENTRY_BYTES : 0);
            if (!batch.isEmpty() && bytes + cellBytes > maxBytes) {
                add(VersionVector.EMPTY, batch.stream().map(Cell::dot).toList(), batch);
                batch.clear();
                bytes = RECORD_BYTES + rankBytes;
            }
            batch.add(cell);
            bytes += cellBytes;
        }
        add(VersionVector.EMPTY, batch.stream().map(Cell::dot).toList(), batch);
    }

    private void addOverwritten() {
        VersionVector vector = record.context().vector();
        VersionVector withoutSiblings = VersionVector.EMPTY;
        for (int i = 0; i < vector.size(); i++) {
            long origin = vector.origin(i);
            List<Cell> covered = record.siblings().stream()
                    .filter(cell -> cell.dot().origin() == origin && vector.covers(cell.dot()))
                    .toList();
            if (covered.isEmpty()) {
                withoutSiblings = withoutSiblings.with(origin, vector.sequence(i));
            } else {
                addEntry(origin, vector.sequence(i), covered);
            }
        }
        List<Dot> cloud = record.context().cloud().stream()
                .filter(dot -> !live.contains(dot))
                .toList();
        add(withoutSiblings, cloud, List.of());
    }

    /** An entry of the vector stays one up to its first sibling; the overwritten dots above that are listed. */
    private void addEntry(long origin, long last, List<Cell> covered) {
        long cut = Math.max(covered.get(0).dot().sequence() - 1, last - MOST_LISTED);
        List<Dot> overwritten = LongStream.rangeClosed(cut + 1, last)
                .mapToObj(sequence -> new Dot(origin, sequence))
                .filter(dot -> !live.contains(dot))
                .toList();
        add(
                cut == 0 ? VersionVector.EMPTY : VersionVector.EMPTY.with(origin, cut),
                overwritten,
                covered.stream().filter(cell -> cell.dot().sequence() <= cut).toList());
    }

    private void add(VersionVector vector, List<Dot> dots, List<Cell> siblings) {
        CausalContext context = CausalContext.of(vector, dots);
        if (context.size() > 0 || parts.isEmpty()) {
            parts.add(record.with(context).with(siblings));
        }
    }
}
