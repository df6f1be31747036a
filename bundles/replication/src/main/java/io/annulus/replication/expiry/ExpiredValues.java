package io.annulus.replication.expiry;

import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Durability;
import io.annulus.api.storage.Entry;
import io.annulus.replication.context.KeyspaceState;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.replica.LocalReplica;
import io.annulus.spi.version.RecordFormat;
import io.annulus.support.loop.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Drops the expired values of a linearizable keyspace before this owner shows them, as a compaction would. If a majority has synced that, the absence is
 * decided without a round, and no clock can bring the value back. Event loop only.
 */
public record ExpiredValues(NodeContext node, LocalReplica local, RecordFormat records) {

    /** What a promise shows of a verified record. A scan that missed the promise may have reported the absence, so the round must not build on the value. */
    public byte[] unexpired(byte[] record) {
        long nowMillis = node.time().dropMillis();
        return records.expiryMillis(record) <= nowMillis ? records.withoutExpired(record, nowMillis) : record;
    }

    /**
     * @param nowMillis a drop time from before any promise that the entries do not show
     * @param receiver gets the entries as they are stored now. A value that could not be dropped stays, and a round decides its absence.
     */
    public void drop(KeyspaceState keyspace, List<Entry> entries, long nowMillis, Consumer<List<Entry>> receiver) {
        List<Entry> stored = new ArrayList<>(entries);
        Steps appends = new Steps();

        for (int i = 0; i < entries.size() && keyspace.hasAcceptors(); i++) {
            Entry entry = entries.get(i);
            if (records.expiryMillis(entry.record()) <= nowMillis && local.isSound(entry.record())) {
                int place = i;
                Entry rest = new Entry(entry.token(), entry.key(), records.withoutExpired(entry.record(), nowMillis));
                Completion<Durability> synced = appends.add(any -> stored.set(place, rest));
                local.appendCopy(keyspace, rest.token(), rest.key(), rest.record(), synced);
            }
        }
        appends.then(() -> {
            appends.failure().ifPresent(local::appendFailed);
            receiver.accept(stored);
        });
    }
}
