package io.annulus.storage;

import io.annulus.spi.storage.DeadKeys;
import io.annulus.storage.compaction.Choice;
import io.annulus.storage.compaction.Compaction;
import io.annulus.storage.compaction.PurgeChoice;
import io.annulus.storage.compaction.Reclaim;
import io.annulus.storage.sstable.SSTable;
import io.annulus.storage.sstable.SSTableInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Limits how often SSTables are compacted only for what has expired: once in a flush age, and once for each move of their table's
 * cutoff for dead keys. Owned by the store thread.
 */
final class PurgeOffers {
    /** After so many flush ages a purge that was in vain is tried again: six hours, unless they are configured otherwise. */
    private static final int RETRY_AGES = 36;

    /** A purge that kept more of its bytes was in vain. */
    private static final double VAIN_SHARE = 0.75;

    /** By table: the SSTables below this number are offered. A later one may hold what a compaction has just had to keep. */
    private final Map<LsmTable, Long> offeredBelow = new HashMap<>();

    private final Map<LsmTable, Long> cutoffs = new HashMap<>();

    /** The outputs of purges that were in vain, because other SSTables may hold the keys. */
    private final Set<Long> unpurgeable = new HashSet<>();

    private long ages;

    void aged(List<LsmTable> tables, long nextFile) {
        if (++ages % RETRY_AGES == 0) {
            unpurgeable.clear();
        }
        tables.forEach(table -> offeredBelow.put(table, nextFile));
    }

    /** Offers all SSTables of a table if its cutoff has moved, and returns whether it has. */
    boolean followCutoff(LsmTable table, long nextFile) {
        long cutoff = table.deadKeys().cutoffMillis();
        if (cutoff == cutoffs.getOrDefault(table, DeadKeys.NO_CUTOFF)) {
            return false;
        }
        cutoffs.put(table, cutoff);
        offeredBelow.put(table, nextFile);
        table.view()
                .sstables()
                .forEach(sstable -> unpurgeable.remove(sstable.info().number()));
        return true;
    }

    Optional<Choice> next(LsmTable table, List<SSTable> sstables, Predicate<SSTable> isFree, Reclaim reclaim) {
        Long below = offeredBelow.get(table);
        if (below == null) {
            return Optional.empty();
        }
        Predicate<SSTable> isOffered = isFree.and(it ->
                it.info().number() < below && !unpurgeable.contains(it.info().number()));
        return PurgeChoice.of(FileChoices.files(sstables, isOffered, SSTableInfo::heldBytes), reclaim);
    }

    void purged(Compaction purge) {
        long before = purge.inputs().stream()
                .mapToLong(input -> input.info().heldBytes())
                .sum();
        if (purge.outputs().stream().mapToLong(SSTableInfo::heldBytes).sum() > VAIN_SHARE * before) {
            purge.outputs().forEach(output -> unpurgeable.add(output.number()));
        }
    }

    /** The table has nothing left to compact. */
    void withdraw(LsmTable table) {
        offeredBelow.remove(table);
    }
}
