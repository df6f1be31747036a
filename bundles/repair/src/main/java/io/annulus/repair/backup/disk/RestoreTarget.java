package io.annulus.repair.backup.disk;

import io.annulus.api.Keyspace;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.transfer.Import;
import io.annulus.api.transfer.Progress;
import io.annulus.repair.backup.RestoreMark;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.version.RecordFormat;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Decides whether a keyspace may receive its part of a backup. It refuses with an {@link IllegalStateException}. */
record RestoreTarget(Manifest.Part part, Keyspace keyspace, RecordFormat versioning, Progress progress) {

    /** @return the settings of the backup that the keyspace does not have */
    Map<String, String> checkSettings() {
        Map<String, String> differing = new TreeMap<>(part.settings());
        differing.entrySet().removeAll(keyspace.records().configuration().entrySet());
        if (differing.containsKey(KeyspaceKeys.MODE.key())) {
            throw refusal(
                    "is " + keyspace.settings().modeText() + ", but " + differing.get(KeyspaceKeys.MODE.key())
                            + " in the backup",
                    "Drop it with kv:keyspace-drop");
        }
        return differing;
    }

    void checkEmpty() throws InterruptedException {
        if (has(
                Cursor.start(),
                record ->
                        !keyspace.settings().linearizable() || !record.values().isEmpty() || isDeleted(record))) {
            throw refusal(
                    "already has keys or tombstones", "Empty it with kv:truncate or choose other keyspaces with -k");
        }
    }

    /** Clients may have deleted restored keys since the interruption. */
    void checkContinuation(RestoreMark mark, String backup, long nowMillis) throws InterruptedException {
        String startOver = "Empty it with kv:truncate";
        if (!mark.backup().equals(backup)) {
            throw refusal(
                    "has an unfinished restore of backup " + mark.backup(),
                    "Name that backup or empty the keyspace with kv:truncate");
        }
        long retention = keyspace.records().tombstoneRetention().toMillis();
        for (int index = mark.slices(); index < part.slices().size(); index++) {
            if (retention > 0 && nowMillis - mark.emptyMillis() > retention) {
                throw refusal(
                        "has a restore that began more than tombstone.hours ago, so deleted keys could come back",
                        startOver);
            }
            if (keyspace.settings().linearizable()
                    && has(Cursor.slice(index, part.slices().size()), this::isDeleted)) {
                throw refusal(
                        "is linearizable, and keys that were deleted since the restore began could come back",
                        startOver);
            }
        }
    }

    /** In a linearizable keyspace a read, an interrupted write and an expiry leave a record without a value too. */
    private boolean isDeleted(StoredRecord record) {
        KeyValue decided = versioning.decode(record.record()).value();
        return record.values().isEmpty() && decided.version() > 1 && decided.expiryMillis() == 0;
    }

    private boolean has(Cursor start, Predicate<StoredRecord> wanted) throws InterruptedException {
        return Import.anyMatch(keyspace, start, wanted, progress);
    }

    private IllegalStateException refusal(String state, String fix) {
        return new IllegalStateException("Keyspace '" + part.keyspace() + "' " + state + ". No key was written. " + fix
                + ", and restore again.");
    }
}
