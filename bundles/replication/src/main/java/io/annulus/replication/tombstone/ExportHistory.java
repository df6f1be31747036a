package io.annulus.replication.tombstone;

import io.annulus.api.bulk.Cursor;
import io.annulus.api.ring.Ring;
import io.annulus.api.runtime.Completion;
import io.annulus.replication.context.KeyspaceState;
import io.annulus.replication.context.NodeContext;
import io.annulus.spi.backup.ExportSource;
import io.annulus.spi.backup.ReceivedDeletes;
import io.annulus.spi.region.Links;
import io.annulus.spi.region.Separations;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Generation;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Finds out how far the deletes of other regions have arrived when an export begins; see {@link ExportSource}. */
public record ExportHistory(NodeContext node, PurgedTimes purged) {
    private static final int WAIT_MILLIS = 10_000;

    /** The wait, and a reading of the time of purge. */
    public static final int MOST_MILLIS = 2 * WAIT_MILLIS;

    /** The regions from which a keyspace receives, or with which it has not caught up since it did. */
    static SortedSet<String> senders(AgreedValues agreed, String keyspace) {
        SortedSet<String> regions = new TreeSet<>(new Links(agreed).senders(keyspace));
        regions.addAll(Separations.regions(agreed, keyspace));
        regions.addAll(agreed.under(Separations.foreignPrefix(keyspace)).keySet());
        return regions;
    }

    /** A detached region has no name. It is known by the keyspace's generation and by its {@link #senders}. */
    static long sourceId(AgreedValues agreed, String keyspace) {
        Generation generation = Generation.of(agreed, keyspace);
        return generation.id(generation.wireName(keyspace) + " " + String.join(",", senders(agreed, keyspace)));
    }

    /** Restored data without senders may never have been linked, so its time must not lead to a refusal. */
    private static boolean writesSilentFiles(AgreedValues agreed, String keyspace) {
        return senders(agreed, keyspace).isEmpty() && Separations.earliestMillis(agreed, keyspace) != Long.MAX_VALUE;
    }

    /** Any thread. A keyspace whose own files do not say what they lack must take such files. */
    public boolean distrustsSilentFiles(String keyspace) {
        return node.ring()
                .current()
                .map(Ring::agreed)
                .map(agreed -> !senders(agreed, keyspace).isEmpty()
                        || !new Links(agreed).of(keyspace).isEmpty() && !writesSilentFiles(agreed, keyspace))
                .orElse(true);
    }

    /** Any thread. */
    public boolean mayLackDeletes(String keyspace) {
        return node.ring()
                .current()
                .map(ring -> !senders(ring.agreed(), keyspace).isEmpty()
                        || Separations.earliestMillis(ring.agreed(), keyspace) != Long.MAX_VALUE)
                .orElse(true);
    }

    /** Event loop only. */
    public void awaitDeletes(KeyspaceState keyspace, boolean waits, Consumer<Optional<ReceivedDeletes>> receiver) {
        // Fails as any operation does on a node without a ring.
        node.ring().place(keyspace, Cursor.start().first());
        AgreedValues agreed = node.ring().agreed();
        long separatedMillis = Separations.earliestMillis(agreed, keyspace.name());
        long sourceId = sourceId(agreed, keyspace.name());
        if (writesSilentFiles(agreed, keyspace.name())) {
            receiver.accept(Optional.empty());
            return;
        }
        awaitSenders(
                keyspace,
                waits,
                millis -> receiver.accept(Optional.of(new ReceivedDeletes(millis, separatedMillis, sourceId))));
    }

    /** Without catching up, the time of purge counts: a purge of any delete that arrives later exceeds it. An outdated reading is only lower. */
    private void awaitSenders(KeyspaceState keyspace, boolean waits, LongConsumer receiver) {
        List<String> senders = node.ring().links().senders(keyspace.name());
        Runnable behind = () -> purged.confirm(isKnown -> receiver.accept(purged.announcedMillis(keyspace)));
        if (senders.isEmpty()) {
            receiver.accept(Long.MAX_VALUE);
            return;
        }
        node.otherRegions()
                .filter(any -> waits)
                .ifPresentOrElse(
                        regions -> regions.catchUp(
                                senders,
                                WAIT_MILLIS,
                                Completion.of(done -> receiver.accept(Long.MAX_VALUE), failure -> behind.run())),
                        behind);
    }
}
