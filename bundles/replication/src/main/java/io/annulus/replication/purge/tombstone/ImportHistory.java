package io.annulus.replication.purge.tombstone;

import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.ring.Ring;
import io.annulus.internal.transfer.ImportTarget.Hazard;
import io.annulus.internal.transfer.PurgeHistory;
import io.annulus.internal.transfer.PurgedTime;
import io.annulus.internal.transfer.ReceivedDeletes;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Retention;
import io.annulus.replication.replica.StalenessTracker;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.metadata.RestoredData;
import io.annulus.spi.metadata.Separations;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.runtime.Completion;
import java.util.Optional;

/**
 * Corrects what a ring tells other regions about a keyspace that takes an exact export. The records may be older than the last time at which it was empty
 * or purged, and their own ring may have purged tombstones of which this one knows nothing. Owned by the event loop.
 */
public record ImportHistory(NodeContext node, PurgedTimes purged, StalenessTracker age, Retention retention) {

    /** See {@link io.annulus.internal.transfer.ImportTarget#announceImport}. */
    public void announce(
            KeyspaceState keyspace, long exportMillis, ReceivedDeletes received, Completion<Boolean> done) {
        // A linearizable keyspace takes the values as new writes.
        if (keyspace.hasAcceptors()) {
            done.onResult(false);
            return;
        }
        purged.assume(
                keyspace,
                assumedMillis(keyspace, exportMillis),
                isStored -> purged.confirm(isKnown -> {
                    if (isStored && isKnown) {
                        recordIfOld(keyspace, exportMillis, receivedMillis(keyspace, received), done);
                    } else {
                        done.onFailure(refusal("Most members do not reply. Start them, and retry."));
                    }
                }));
    }

    /** See {@link io.annulus.internal.transfer.ImportTarget#hazardOfMerge}. A node that was cut off may have missed a purge, or the end of a separation. */
    public void findHazard(
            KeyspaceState keyspace,
            long exportMillis,
            ReceivedDeletes recorded,
            boolean isAnnounced,
            Completion<Optional<Hazard>> done) {
        ReceivedDeletes received = recorded.assuming(mayBeOfAnotherRegion(keyspace.name(), recorded));
        purged.confirm(isKnown -> {
            if (isKnown && !age.isCutOff()) {
                done.onResult(
                        isPurgedBeyond(keyspace, received, isAnnounced)
                                ? Optional.of(Hazard.INCOMPLETE_FILE)
                                : ownDeletes(keyspace, received).or(() -> lateDeletes(keyspace, exportMillis)));
            } else {
                done.onFailure(new UnavailableException(
                        "The merge cannot tell which deletes were purged, because this node is not in touch with most members."
                                + " Start or reconnect the members, and merge again. Any keys that were merged stay.",
                        Receipt.none(0)));
            }
        });
    }

    private Optional<Hazard> ownDeletes(KeyspaceState keyspace, ReceivedDeletes received) {
        AgreedValues agreed = node.ring().agreed();
        return purged.announcedMillis(keyspace) > Separations.oneWayMillis(agreed, keyspace.name())
                        && received.sourceId() != ExportHistory.sourceId(agreed, keyspace.name())
                ? Optional.of(Hazard.UNSENT_DELETES)
                : Optional.empty();
    }

    /** They may be of any age, so every purge counts. */
    private Optional<Hazard> lateDeletes(KeyspaceState keyspace, long exportMillis) {
        return exportMillis < purged.lateMillis() && purged.announcedMillis(keyspace) > 0
                ? Optional.of(Hazard.LATE_DELETES)
                : Optional.empty();
    }

    /** For a file that does not say which deletes it has. */
    private boolean mayBeOfAnotherRegion(String keyspace, ReceivedDeletes received) {
        AgreedValues agreed = node.ring().agreed();
        boolean isOwn = ExportHistory.isRestoredWithoutSenders(agreed, keyspace)
                && received.sourceId() == ExportHistory.sourceId(agreed, keyspace);
        return node.ring().current().isEmpty() || ExportHistory.hasRegions(agreed, keyspace) && !isOwn;
    }

    /**
     * Purges from before an import or a restore leave only an assumed time, which the announcement of this import raises too. The exported
     * keyspace itself has not received the missing deletes for as long as it is separated.
     */
    private boolean isPurgedBeyond(KeyspaceState keyspace, ReceivedDeletes received, boolean isAnnounced) {
        AgreedValues agreed = node.ring().agreed();
        long purgedMillis = isAnnounced ? purged.announcedMillis(keyspace) : purged.millis(keyspace);
        boolean isStillSeparated = received.sourceId() == ExportHistory.sourceId(agreed, keyspace.name())
                && Separations.earliestMillis(agreed, keyspace.name()) <= received.separatedMillis();
        return (isStillSeparated ? received.linkedMillis() : received.earliestMillis()) < purgedMillis;
    }

    /**
     * How far the export's ring may have purged, given that linked regions have the same retention. A keyspace with links takes the values of
     * those regions already, and an assumed time would only hold back those that are late.
     */
    private long assumedMillis(KeyspaceState keyspace, long exportMillis) {
        long keepMillis = retention.keepMillis();
        long readMillis = Math.min(exportMillis, node.time().estimateMillis());
        return keepMillis == 0 || !node.ring().links().of(keyspace.name()).isEmpty()
                ? 0
                : PurgedTime.covering(readMillis - keepMillis, keepMillis);
    }

    /** A file that does not say may lack any delete. A keyspace that gets its first sender later is checked then, because it holds data. */
    private long receivedMillis(KeyspaceState keyspace, ReceivedDeletes received) {
        return received.assuming(!ExportHistory.senders(node.ring().agreed(), keyspace.name())
                        .isEmpty())
                .earliestMillis();
    }

    private void recordIfOld(KeyspaceState keyspace, long exportMillis, long receivedMillis, Completion<Boolean> done) {
        // An announced time lies some way after its tombstones, so alone it would also suspect an export that a merge
        // accepts.
        boolean precedesPurge =
                exportMillis < Math.min(purged.announcedMillis(keyspace), PurgeScan.oldMillis(node, retention));
        long completeMillis = Math.min(exportMillis, receivedMillis);
        long emptiedMillis = Separations.emptiedMillis(node.ring().agreed(), keyspace.name());
        // An export of the same millisecond may have come first.
        boolean followsEmptying = exportMillis > emptiedMillis && receivedMillis >= emptiedMillis;
        if (!precedesPurge && followsEmptying && receivedMillis >= purged.announcedMillis(keyspace)) {
            done.onResult(false);
            return;
        }
        PurgeHistory export = new PurgeHistory(precedesPurge ? 0 : completeMillis, 0, 0);
        node.ring()
                .rings()
                .agree(
                        ring -> recorded(ring, keyspace.name(), export),
                        Completion.of(
                                ring -> done.onResult(true), failure -> done.onFailure(refusal(failure.getMessage()))));
    }

    private static AgreedValues recorded(Ring ring, String keyspace, PurgeHistory export) {
        AgreedValues agreed = AgreedValues.of(ring);
        PurgeHistory all = RestoredData.of(agreed, keyspace)
                .map(earlier -> earlier.purges().until(export))
                .orElse(export);
        return new RestoredData(Generation.of(agreed, keyspace).epoch(), ring.epoch() + 1, all).addTo(agreed, keyspace);
    }

    private static UnavailableException refusal(String why) {
        return new UnavailableException("The import cannot record the age of its export. " + why, Receipt.none(0));
    }
}
