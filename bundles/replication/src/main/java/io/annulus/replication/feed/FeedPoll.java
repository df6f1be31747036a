package io.annulus.replication.feed;

import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.api.UnavailableException;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.message.ReplicaStatus;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.version.Floor;
import io.annulus.api.version.Versioning;
import io.annulus.replication.context.KeyspaceState;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.context.Underway;
import io.annulus.spi.consensus.LeaseKeys;
import io.annulus.spi.ring.EpochFloor;
import io.annulus.spi.scan.FeedRequest;
import io.annulus.spi.scan.PageReply;
import io.annulus.support.loop.Steps;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Asks every member for the next page of its change log. The position of a member that does not reply stays where it is. Whatever may have made
 * entries unreadable for good is reported as a gap, even if other owners have logged the same writes. Owned by the event loop.
 */
public final class FeedPoll extends Underway {
    /** @param floors for each changed key, the least that a read must return */
    public record Polled(Map<ByteBuffer, Floor> floors, FeedCursor next, boolean hasMore, Optional<String> gap) {}

    private static final int REPLY_MILLIS = 1_000;

    /** Once so many full pages have arrived, further replies are left for the next poll. */
    private static final int MOST_PAGES = 3;

    /** In fewer ring changes no node can join and leave again. */
    private static final int EPOCHS_OF_A_MEMBER = 4;

    /** Of a member that has not replied yet. */
    private static final FeedCursor.Position UNKNOWN = new FeedCursor.Position(0, 0);

    private final NodeContext node;
    private final Versioning versioning;
    private final KeyspaceState keyspace;
    private final FeedCursor cursor;
    private final Completion<Polled> completion;
    private final Map<String, FeedCursor.Position> positions;
    private final Map<String, Endpoint> members = new TreeMap<>();
    private final Map<ByteBuffer, Floor> floors = new LinkedHashMap<>();
    private final Set<String> gaps = new TreeSet<>();
    private final Set<String> withoutFeed = new TreeSet<>();

    private long epoch;
    private int replies;
    private boolean hasMore;

    public FeedPoll(
            NodeContext node,
            Versioning versioning,
            KeyspaceState keyspace,
            FeedCursor cursor,
            Completion<Polled> completion) {
        this.node = node;
        this.versioning = versioning;
        this.keyspace = keyspace;
        this.cursor = cursor;
        this.completion = completion;
        this.positions = new TreeMap<>(cursor.positions());
    }

    /** @throws AnnulusException if it cannot start */
    public void start(int leftMillis) {
        epoch = node.ring().place(keyspace, new Token(0, 0)).epoch();
        node.ring().requireSecondLevel("The change feed");
        if (epoch >= cursor.ringEpoch()) {
            node.begin(this);
            poll(leftMillis);
        } else if (isOfThisCluster()) {
            int waitMillis = Math.min(leftMillis / 2, REPLY_MILLIS);
            node.begin(this);
            node.after(waitMillis, () -> pollUnlessBehind(leftMillis - waitMillis));
        } else {
            throw laterCursor();
        }
    }

    /** A ring that no running node has shown during the wait was undone by a restore, and this node would wait for it for ever. */
    private void pollUnlessBehind(int leftMillis) {
        if (!isUnderway()) {
            return;
        }
        epoch = node.ring().epoch();
        boolean isBehind = epoch < cursor.ringEpoch()
                && node.membership().members().stream()
                        .anyMatch(view -> view.status() != MemberStatus.DOWN
                                && view.member().ringEpoch() > epoch);
        if (isBehind) {
            node.ended(this);
            completion.onFailure(laterCursor());
        } else {
            poll(leftMillis);
        }
    }

    private boolean isOfThisCluster() {
        return node.ring().current().orElseThrow().members().stream()
                .anyMatch(member ->
                        positions.getOrDefault(member.node().name(), UNKNOWN).storeId() == member.storeId());
    }

    private UnavailableException laterCursor() {
        return new UnavailableException(
                "The feed cursor is from ring epoch " + cursor.ringEpoch() + ", but this node has epoch " + epoch
                        + ". Retry, or start from FeedCursor.now() if the cursor is of another cluster.",
                Receipt.none(0));
    }

    private void poll(int leftMillis) {
        if (epoch < cursor.ringEpoch()) {
            gaps.add("The cursor is from a later ring than any that the running nodes have, as after a restore.");
        } else if (!isNow() && epoch - cursor.ringEpoch() >= EPOCHS_OF_A_MEMBER && hasMovedOrBeenRestored()) {
            gaps.add("The ring changed " + (epoch - cursor.ringEpoch()) + " times since the cursor was made.");
        }
        node.ring()
                .current()
                .orElseThrow()
                .members()
                .forEach(member -> members.put(member.node().name(), node.endpointOf(member)));
        members.keySet().forEach(name -> positions.putIfAbsent(name, UNKNOWN));
        int millis = Math.min(leftMillis, REPLY_MILLIS);
        Steps.each(List.copyOf(positions.keySet()), (name, ended) -> ask(name, millis, ended), this::finish);
    }

    @Override
    public void abandon() {
        if (node.ended(this)) {
            completion.onFailure(new StoreClosedException("The node is stopping.", Receipt.none(0)));
        }
    }

    private boolean isNow() {
        return cursor.ringEpoch() == 0;
    }

    /** Other votes, such as those about leases, leave every change log where it is. */
    private boolean hasMovedOrBeenRestored() {
        Ring ring = node.ring().current().orElseThrow();
        return ring.movement().isPresent()
                || Math.max(ring.settledEpoch(), EpochFloor.of(ring.agreed())) > cursor.ringEpoch();
    }

    private void ask(String name, int millis, Runnable ended) {
        NodeId id = new NodeId(name);
        Optional<Endpoint> endpoint = Optional.ofNullable(members.get(name))
                .or(() -> node.membership().member(id).map(view -> view.member().endpoint()));
        if (endpoint.isEmpty() || !id.equals(node.self()) && node.membership().statusOf(id) == MemberStatus.DOWN) {
            if (!members.containsKey(name)) {
                positions.remove(name);
                gaps.add(name + " has left the ring and is down.");
            }
            ended.run();
            return;
        }
        long from = isNow() ? -1 : positions.get(name).offset();
        node.ask(
                id,
                endpoint.get(),
                millis,
                request -> new FeedRequest(request, keyspace.wireName(), from),
                PageReply.class,
                reply -> {
                    reply.ifPresent(page -> take(name, page));
                    ended.run();
                });
    }

    private void take(String name, PageReply page) {
        if (page.status() == ReplicaStatus.UNKNOWN_KEYSPACE) {
            withoutFeed.add(name);
        }
        if (page.status() != ReplicaStatus.DONE) {
            return;
        }
        replies++;
        boolean isFull = floors.size() >= MOST_PAGES * FeedHandler.pageKeys(keyspace);
        hasMore |= page.more() || isFull;
        if (isFull) {
            return;
        }
        long storeId = positions.get(name).storeId();
        if (storeId != UNKNOWN.storeId() && storeId != page.storeId()) {
            gaps.add(name + " has lost its data directory.");
        } else if (page.gap()) {
            gaps.add(
                    name
                            + " no longer has part of its change log. The reader was more than max.feed.bytes behind, the feed was off, the node was restored, or the keyspace was truncated.");
        }
        page.entries().stream()
                .filter(entry -> !keyspace.hasAcceptors() || !LeaseKeys.isReserved(entry.key()))
                .forEach(entry -> floors.merge(ByteBuffer.wrap(entry.key()), floorOf(entry.record()), Floor::join));
        positions.put(name, new FeedCursor.Position(page.storeId(), page.next()));
        if (!members.containsKey(name) && !page.more()) {
            positions.remove(name);
        }
    }

    private Floor floorOf(byte[] outline) {
        return outline.length == 0 || keyspace.hasAcceptors() ? Floor.NONE : versioning.floor(outline);
    }

    private void finish() {
        if (!node.ended(this)) {
            return;
        }
        if (replies == 0 || isNow() && !withoutFeed.isEmpty()) {
            completion.onFailure(new UnavailableException(
                    withoutFeed.isEmpty()
                            ? "No member replied with its change log. Retry with the same cursor."
                            : "Keyspace '" + keyspace.name() + "' has no feed on " + withoutFeed
                                    + ". Set feed = true on every node, and retry.",
                    Receipt.none(0)));
        } else {
            completion.onResult(new Polled(
                    floors,
                    new FeedCursor(epoch, positions),
                    hasMore,
                    Optional.of(String.join(" ", gaps)).filter(text -> !text.isEmpty())));
        }
    }
}
