package io.annulus.storage;

import io.annulus.storage.compaction.Choice;
import io.annulus.storage.compaction.SortedFile;
import io.annulus.storage.sstable.SSTable;
import io.annulus.storage.sstable.SSTableInfo;
import io.annulus.storage.value.ValueGarbage;
import io.annulus.storage.value.ValueUse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Presents SSTables to the compaction strategies, and makes the simple choices. Pure. */
final class FileChoices {
    private FileChoices() {}

    static List<SortedFile> files(
            List<SSTable> sstables, Predicate<SSTable> isFree, ToLongFunction<SSTableInfo> bytes) {
        List<SortedFile> files = new ArrayList<>(sstables.size());
        for (SSTable sstable : sstables) {
            SSTableInfo info = sstable.info();
            files.add(new SortedFile(info.first(), info.last(), bytes.applyAsLong(info), isFree.test(sstable)));
        }
        return files;
    }

    /** Offers only the newest SSTables that fit into so many bytes together, and that no snapshot links to. */
    static List<SortedFile> newest(
            List<SSTable> sstables, Predicate<SSTable> isFree, long limitBytes, Set<String> linked) {
        Set<SSTable> offered = new HashSet<>();
        long left = limitBytes;
        for (SSTable sstable : sstables) {
            if (sstable.info().sizeBytes() <= left
                    && !linked.contains(sstable.info().fileName())) {
                left -= sstable.info().sizeBytes();
                offered.add(sstable);
            }
        }
        return files(sstables, isFree.and(offered::contains), SSTableInfo::sizeBytes);
    }

    /** The SSTable that points to most bytes in some value files, to be rewritten alone. */
    static Optional<Choice> fullestOf(Set<Long> garbage, List<SSTable> sstables, Predicate<SSTable> isFree) {
        if (garbage.isEmpty()) {
            return Optional.empty();
        }
        List<List<ValueUse>> uses = sstables.stream()
                .map(it -> isFree.test(it) ? it.info().values() : List.<ValueUse>of())
                .toList();
        return ValueGarbage.fullest(garbage, uses).stream()
                .mapToObj(i -> new Choice(List.of(i), sstables.get(i).info().sizeBytes(), 1))
                .findFirst();
    }

    /** The most bytes that a compaction copies out of value files. */
    static long copied(List<SSTable> inputs, Set<Long> garbage) {
        return inputs.stream()
                .flatMap(input -> input.info().values().stream())
                .filter(use -> garbage.contains(use.file()))
                .mapToLong(ValueUse::bytes)
                .sum();
    }
}
