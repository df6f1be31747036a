package io.annulus.storage;

import io.annulus.storage.compaction.Choice;
import io.annulus.storage.compaction.Compaction;
import io.annulus.storage.quarantine.Healed;
import io.annulus.storage.quarantine.HealedRange;
import io.annulus.storage.quarantine.TokenRanges;
import io.annulus.storage.sstable.SSTable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Frees the disk space of dropped ranges. Every compaction leaves them out; this chooses the SSTables that are worth rewriting for
 * that alone, and forgets a dropped range once no SSTable holds any of it. Owned by the store thread.
 */
final class DropSweep {

    /** An SSTable is rewritten when at least one in so many of its bytes is dropped. Less waits for an ordinary compaction. */
    private static final int WORTHWHILE = 32;

    /** With fewer blocks the index cannot estimate that share, and rewriting is cheap. */
    private static final int FEW_BLOCKS = 64;

    private final Quarantine quarantine;

    /** By file number: tokens that were left out when the file was written. A restart forgets this, which costs a rewrite at most. */
    private final Map<Long, TokenRanges> leftOut = new HashMap<>();

    DropSweep(Quarantine quarantine) {
        this.quarantine = quarantine;
    }

    /** The next SSTable to rewrite: the smallest, because it needs the least free space. */
    Optional<Choice> next(LsmTable table, List<SSTable> sstables, Predicate<SSTable> isFree) {
        List<HealedRange> dropped = quarantine.dropped(table.number());
        return IntStream.range(0, dropped.isEmpty() ? 0 : sstables.size())
                .filter(i -> isFree.test(sstables.get(i)) && isWorthRewriting(sstables.get(i), dropped))
                .mapToObj(i -> new Choice(List.of(i), sstables.get(i).info().sizeBytes(), 1))
                .min(Comparator.comparingLong(Choice::bytes));
    }

    /**
     * Notes a compaction that was installed, and returns whether its inputs may have held dropped ranges.
     *
     * @param hidden what was hidden when it began
     */
    boolean compacted(LsmTable table, Compaction compaction, Healed hidden) {
        List<HealedRange> dropped = quarantine.dropped(table.number());
        boolean heldSome = compaction.inputs().stream()
                .anyMatch(input -> dropped.stream().anyMatch(range -> mayHold(input, range)));
        forget(compaction.inputs());
        compaction.outputs().forEach(output -> leftOut.put(output.number(), hidden.hiddenIn(output.lastSequence())));
        return heldSome;
    }

    /** The SSTables that hold nothing but dropped ranges. */
    List<SSTable> whollyDropped(LsmTable table) {
        List<HealedRange> dropped = quarantine.dropped(table.number());
        return table.view().sstables().stream()
                .filter(sstable -> sstable.isMergeable()
                        && dropped.stream()
                                .anyMatch(range ->
                                        mayHold(sstable, range) && range.range().contains(sstable.range())))
                .toList();
    }

    void forget(List<SSTable> obsolete) {
        obsolete.forEach(sstable -> leftOut.remove(sstable.info().number()));
    }

    /** Forgets the dropped ranges of a table that are gone from the disk, so that reads stop checking them. */
    void retire(LsmTable table) {
        List<SSTable> sstables = table.view().sstables();
        quarantine.retire(quarantine.dropped(table.number()).stream()
                .filter(range -> sstables.stream().noneMatch(sstable -> mayHold(sstable, range)))
                .toList());
    }

    private boolean isWorthRewriting(SSTable sstable, List<HealedRange> dropped) {
        List<HealedRange> held =
                dropped.stream().filter(range -> mayHold(sstable, range)).toList();
        long bytes = held.stream()
                .mapToLong(range ->
                        sstable.bytesBetween(range.range().from(), range.range().to()))
                .sum();
        return !held.isEmpty()
                && (sstable.blocks() < FEW_BLOCKS
                        || bytes * WORTHWHILE >= sstable.info().sizeBytes());
    }

    private boolean mayHold(SSTable sstable, HealedRange dropped) {
        return sstable.info().lastSequence() <= dropped.sequence()
                && sstable.range().overlaps(dropped.range())
                && !leftOut.getOrDefault(sstable.info().number(), TokenRanges.NONE)
                        .contains(dropped.range());
    }
}
