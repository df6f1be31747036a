package io.annulus.replication.keyspace;

import io.annulus.api.LimitExceededException;
import io.annulus.api.Operation;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.ring.Token;
import io.annulus.crdt.FoldConflicts;
import io.annulus.internal.session.Floor;
import io.annulus.replication.keyspace.keys.CheckedKeys;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.MaxTtl;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Retention;
import io.annulus.replication.node.context.TimeWait;
import io.annulus.replication.quorum.write.PutCommand;
import io.annulus.replication.quorum.write.Writes;
import io.annulus.spi.version.RecordFormat;
import io.annulus.spi.version.RecordKinds;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Imports whole records into a causal or last-write-wins keyspace. Any thread; never blocks. */
final class QuorumImporter extends Importer {
    private static final String NEEDS_LEVEL =
            "Its record needs feature level 5. Upgrade every node, then run kv:upgrade --commit.";

    private final RecordFormat versioning;
    private final Writes writes;

    QuorumImporter(CheckedKeys keys, Retention retention, RecordFormat versioning, Writes writes) {
        super(keys, retention);
        this.versioning = versioning;
        this.writes = writes;
    }

    @Override
    boolean isLease(StoredRecord record) {
        return false;
    }

    /**
     * Joins a record, unless that could miscount a counter. Marks of retirement lose their time, so that this ring waits
     * for its own owners and sessions before it drops the marked entries.
     */
    @Override
    CompletionStage<Receipt> join(StoredRecord record, long asOfMillis) {
        byte[] undated = versioning.undated(record.record());
        return conflictOf(record).thenCompose(conflict -> {
            if (conflict.isPresent()) {
                throw new LimitExceededException(conflict.get(), Receipt.none(0));
            }
            return replicate(record.key(), undated, asOfMillis);
        });
    }

    /** The record's writes are not counted here, so with a bound on versions it must reach every owner. */
    private CompletionStage<Receipt> replicate(byte[] key, byte[] record, long asOfMillis) {
        NodeContext node = caller.node();
        return caller.run(Operation.PUT, record.length, 0, (keyspace, leftMillis, done) -> {
            Failures.requireMode(keyspace, RecordKinds.fits(keyspace.settings().mode(), versioning, record));
            if (asOfMillis != Long.MAX_VALUE && !node.time().isConfirmed()) {
                throw TimeWait.refusal();
            }
            checkAge(asOfMillis, node.time().millis());
            refusalByTtl(keyspace.rules().maxTtl(), record)
                    .or(() -> refusalByRaise(
                            keyspace.rules().maxTtl(), record, node.time().millis()))
                    .ifPresent(why -> {
                        throw new LimitExceededException("The key was not applied. " + why, Receipt.none(0));
                    });
            if (versioning.isRanked(record) && !node.ring().hasRanks()) {
                throw new LimitExceededException("The key was not applied. " + NEEDS_LEVEL, Receipt.none(0));
            }
            Token token = Token.of(key);
            PutCommand command = keyspace.rules().isBounded()
                    ? PutCommand.toAllOwners(token, key, leftMillis)
                    : PutCommand.ofRecord(token, key, leftMillis);
            node.clock().observe(versioning.floor(record).timestamp());
            if (!writes.replicate(keyspace, node.ring().place(keyspace, token), command, record, done)) {
                throw new UnavailableException(
                        "Too few owners of the key are reachable. The record was not applied. Start them, and retry.",
                        Receipt.none(0));
            }
        });
    }

    @Override
    CompletionStage<Optional<String>> refusalOfJoin(StoredRecord record) {
        if (versioning.isRanked(record.record()) && !caller.node().ring().hasRanks()) {
            return CompletableFuture.completedStage(Optional.of(NEEDS_LEVEL));
        }
        Optional<String> refusal =
                limits().ofJoin(record).or(() -> refusalByTtl(caller.rules().maxTtl(), record.record()));
        if (refusal.isEmpty() && caller.rules().maxTtl().outlivedMillis() != 0) {
            // Such a keyspace is not causal, so no record conflicts.
            return caller.confirmedTime()
                    .thenApply(now -> refusalByRaise(caller.rules().maxTtl(), record.record(), now.toEpochMilli()));
        }
        return refusal.isPresent() ? CompletableFuture.completedStage(refusal) : conflictOf(record);
    }

    private Optional<String> refusalByRaise(MaxTtl maxTtl, byte[] record, long nowMillis) {
        if (maxTtl.outlivedMillis() == 0
                || versioning.view(record).siblings().stream()
                        .allMatch(value -> maxTtl.admits(value.timestamp(), value.expiryMillis(), nowMillis))) {
            return Optional.empty();
        }
        return Optional.of("Its value was written before maxTtlMillis of keyspace '"
                + caller.settings().name()
                + "' was raised, and a delete of it may be gone. Import it as an overwrite, or after kv:truncate.");
    }

    private Optional<String> refusalByTtl(MaxTtl maxTtl, byte[] record) {
        if (!maxTtl.isSet()) {
            return Optional.empty();
        }
        return versioning.view(record).siblings().stream()
                .filter(value -> !maxTtl.allows(value.timestamp(), value.expiryMillis()))
                .findAny()
                .map(value -> limits().tooLongLived(value.expiryMillis()));
    }

    /** Why the join of a record with the stored one could miscount, if it could. */
    private CompletionStage<Optional<String>> conflictOf(StoredRecord record) {
        List<byte[]> values = bytesOf(record.values());
        if (!FoldConflicts.arePossible(record.key(), values)) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return keys.get(record.key(), ReadOptions.quorum())
                .thenApply(held ->
                        areConcurrent(record.record(), held) && FoldConflicts.exist(record.key(), values, held.values())
                                ? Optional.of(conflict(record.key()))
                                : Optional.empty());
    }

    /** Whether each side has a sibling that the other has not seen. */
    private boolean areConcurrent(byte[] record, ReadResult held) {
        Floor imported = new Floor(
                0,
                versioning.view(record).siblings().stream()
                        .map(sibling -> sibling.dot())
                        .toList());
        return held instanceof ReadResult.Found found
                && !versioning.covers(Optional.empty(), found.context().toBytes(), imported)
                && !found.siblings().stream().allMatch(sibling -> versioning.hasSeen(record, sibling.dot()));
    }

    private static String conflict(byte[] key) {
        return "The counts of key " + HexFormat.of().formatHex(key)
                + " (hexadecimal) cannot be merged exactly, because an earlier release has retired writers of"
                + " the stored or the imported state. The key was not applied. Note its value and delete it"
                + " with the context of a read (kv:delete --context),"
                + " repeat the import, and then correct the imported value with an increment.";
    }
}
