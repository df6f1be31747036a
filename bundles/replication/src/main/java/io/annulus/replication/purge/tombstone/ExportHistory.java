package io.annulus.replication.purge.tombstone;

import io.annulus.api.bulk.Cursor;
import io.annulus.api.ring.RingMember;
import io.annulus.internal.transfer.ExportSource;
import io.annulus.internal.transfer.ReceivedDeletes;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Retention;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.metadata.Links;
import io.annulus.spi.metadata.Separations;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.runtime.Completion;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** Finds out how far the deletes of other regions and of absent members have arrived when an export begins; see {@link ExportSource}. */
public final class ExportHistory {
    private static final int WAIT_MILLIS = 10_000;

    /** The wait, and a reading of the time of purge. */
    public static final int MOST_MILLIS = 2 * WAIT_MILLIS;

    private final NodeContext node;
    private final PurgedTimes purged;
    private final Retention retention;
    private final HiddenDeletes hidden;

    /** @param stoppedMillis the wall time at which this node's previous run ended */
    public ExportHistory(NodeContext node, PurgedTimes purged, Retention retention, long stoppedMillis) {
        this.node = node;
        this.purged = purged;
        this.retention = retention;
        hidden = new HiddenDeletes(node.self(), stoppedMillis);
    }

    /** The regions from which a keyspace receives, or with which it has not caught up since it did. */
    static SortedSet<String> senders(AgreedValues agreed, String keyspace) {
        SortedSet<String> regions = new TreeSet<>(new Links(agreed).senders(keyspace));
        regions.addAll(Separations.regions(agreed, keyspace));
        regions.addAll(Separations.FOREIGN.under(keyspace).ids(agreed));
        return regions;
    }

    /** A detached region is known by the keyspace's generation and by its {@link #senders}. Several regions may only receive from the same ones. */
    static long sourceId(AgreedValues agreed, String keyspace) {
        Generation generation = Generation.of(agreed, keyspace);
        String own = Separations.nameAsMereReceiver(agreed, keyspace)
                .map(name -> " " + name)
                .orElse("");
        return generation.id(generation.wireName(keyspace) + " " + String.join(",", senders(agreed, keyspace)) + own);
    }

    /** Such data may never have been linked, so its time of separation must not lead to a refusal. */
    static boolean isRestoredWithoutSenders(AgreedValues agreed, String keyspace) {
        return senders(agreed, keyspace).isEmpty() && Separations.earliestMillis(agreed, keyspace) != Long.MAX_VALUE;
    }

    /** Whether another region has or had the keyspace. */
    static boolean hasRegions(AgreedValues agreed, String keyspace) {
        return !senders(agreed, keyspace).isEmpty() || Separations.wasEverLinked(agreed, keyspace);
    }

    /** Any thread. */
    public boolean isReceived(String keyspace) {
        return !new Links(node.ring().agreed()).senders(keyspace).isEmpty();
    }

    /** Call it on the event loop, at least once a second. */
    public void observeMembers() {
        if (node.ring().current().isPresent()) {
            hidden.observe(
                    node.ring().presentAndFutureMembers().stream()
                            .filter(member -> !node.isReachable(member))
                            .map(RingMember::node)
                            .collect(Collectors.toSet()),
                    node.time().millis(),
                    TimeUnit.NANOSECONDS.toMillis(node.now()),
                    retention.quietMillis());
        }
    }

    /** Event loop only. */
    public void awaitDeletes(KeyspaceState keyspace, boolean waits, Consumer<ReceivedDeletes> receiver) {
        // Fails as any operation does on a node without a ring.
        node.ring().place(keyspace, Cursor.start().first());
        AgreedValues agreed = node.ring().agreed();
        String name = keyspace.name();
        long separatedMillis = isRestoredWithoutSenders(agreed, name)
                ? ReceivedDeletes.UNKNOWN_MILLIS
                : Separations.earliestMillis(agreed, name);
        long sourceId = hasRegions(agreed, name) ? sourceId(agreed, name) : 0;
        observeMembers();
        long hiddenMillis = node.ring().presentAndFutureMembers().size() == 1
                ? Long.MAX_VALUE
                : hidden.sinceMillis(node.time().millis(), retention.quietMillis());
        awaitSenders(
                keyspace,
                waits,
                millis -> receiver.accept(
                        new ReceivedDeletes(Math.min(millis, hiddenMillis), separatedMillis, sourceId)));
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
