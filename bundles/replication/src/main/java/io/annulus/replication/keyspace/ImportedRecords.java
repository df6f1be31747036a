package io.annulus.replication.keyspace;

import io.annulus.api.Keyspace;
import io.annulus.api.LimitExceededException;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.bulk.StoredValue;
import io.annulus.api.version.Floor;
import io.annulus.replication.type.DeltaBudget;
import io.annulus.replication.type.FoldConflicts;
import io.annulus.spi.version.RecordFormat;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Prepares the records of an export, which may be old or from another ring, for a keyspace. Any thread; never blocks. */
final class ImportedRecords {
    private ImportedRecords() {}

    /**
     * Passes a record on to be joined, unless that could miscount a counter. Marks of retirement lose their time, so that this ring waits
     * for its own owners and sessions before it drops the marked entries.
     */
    static CompletionStage<Receipt> join(
            Keyspace store,
            RecordFormat versioning,
            StoredRecord record,
            Function<StoredRecord, CompletionStage<Receipt>> write) {
        StoredRecord own = new StoredRecord(record.key(), versioning.undated(record.record()), record.values());
        return conflictOf(store, versioning, record).thenCompose(conflict -> {
            if (conflict.isPresent()) {
                throw new LimitExceededException(conflict.get(), Receipt.none(0));
            }
            return write.apply(own);
        });
    }

    /** Why the join of a record with the stored one could miscount, if it could. */
    static CompletionStage<Optional<String>> conflictOf(Keyspace store, RecordFormat versioning, StoredRecord record) {
        List<byte[]> values = bytesOf(record.values());
        if (!FoldConflicts.arePossible(record.key(), values)) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return store.get(record.key(), ReadOptions.quorum())
                .thenApply(held -> areConcurrent(versioning, record.record(), held)
                                && FoldConflicts.exist(record.key(), values, held.values())
                        ? Optional.of(conflict(record.key()))
                        : Optional.empty());
    }

    /** Puts a CRDT's whole state first, because only its size lets the deltas exceed the limit of siblings. */
    static List<StoredValue> inWriteOrder(List<StoredValue> values) {
        return DeltaBudget.deltasAmong(bytesOf(values)) == 0
                ? values
                : values.stream()
                        .sorted(Comparator.comparingInt(value -> -value.bytes().length))
                        .toList();
    }

    /** Whether each side has a sibling that the other has not seen. */
    private static boolean areConcurrent(RecordFormat versioning, byte[] record, ReadResult held) {
        Floor imported = new Floor(
                0,
                versioning.view(record).siblings().stream()
                        .map(sibling -> sibling.dot())
                        .toList());
        return held instanceof ReadResult.Found found
                && !versioning.covers(Optional.empty(), found.context().toBytes(), imported)
                && !found.siblings().stream().allMatch(sibling -> versioning.hasSeen(record, sibling.dot()));
    }

    private static List<byte[]> bytesOf(List<StoredValue> values) {
        return values.stream().map(StoredValue::bytes).toList();
    }

    private static String conflict(byte[] key) {
        return "The counts of key " + HexFormat.of().formatHex(key)
                + " (hexadecimal) cannot be merged exactly, because an earlier release has retired writers of"
                + " the stored or the imported state. The key was not applied. Note its value and delete it,"
                + " repeat the import, and then correct the imported value with an increment.";
    }
}
