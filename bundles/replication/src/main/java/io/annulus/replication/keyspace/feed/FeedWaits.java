package io.annulus.replication.keyspace.feed;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.feed.FeedCursor.Position;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.message.PageReply;
import io.annulus.spi.message.ReplicaStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps a probe of one follower waiting at each member whose log it has read to the end, so that its polls can leave those members out. A probe is
 * renewed only while polls go on, so nothing needs to be closed. Owned by the event loop.
 */
final class FeedWaits {
    static final int MOST_MILLIS = 30_000;

    /** Longer than the pause between a follower's polls. */
    private static final int LEAST_MILLIS = 250;

    /** This makes 100 probes a second. A small ring has short waits, and so notices a lost probe soon. */
    private static final int MILLIS_PER_MEMBER = 10;

    private final NodeContext node;
    private final Map<String, Wait> waits = new HashMap<>();
    private Runnable news = () -> {};

    FeedWaits(NodeContext node) {
        this.node = node;
    }

    /** Sets what runs when a probe has found something for the follower. */
    void onNews(Runnable listener) {
        news = listener;
    }

    /** Moves the positions of a poll past the entries that probes have skipped, and returns the members that it need not ask. */
    Set<String> skip(Set<String> members, Map<String, Position> positions) {
        waits.keySet().retainAll(members);
        Set<String> quiet = new HashSet<>();
        waits.forEach((name, wait) -> {
            if (wait.covers(positions.get(name))) {
                positions.put(name, new Position(wait.from.storeId(), wait.reached));
                wait.isWanted = true;
                if (wait.isOpen) {
                    quiet.add(name);
                }
            }
        });
        return quiet;
    }

    /** The first wait has a random length, which spreads the renewals. */
    void begin(FeedCalls calls, String name, Endpoint endpoint, Position end) {
        Wait earlier = waits.get(name);
        if (earlier == null || !earlier.isOpen || !earlier.covers(end)) {
            Wait wait = new Wait(calls, name, endpoint, end);
            waits.put(name, wait);
            wait.probe(LEAST_MILLIS + node.runtime().random().nextInt(millis() - LEAST_MILLIS + 1));
        }
    }

    private int millis() {
        return Math.max(
                LEAST_MILLIS,
                Math.min(MOST_MILLIS, MILLIS_PER_MEMBER * node.ring().members().size()));
    }

    private final class Wait {
        private final FeedCalls calls;
        private final String name;
        private final Endpoint endpoint;
        private final Position from;

        /** The log has nothing for this follower between {@link #from} and this offset. */
        private long reached;

        private boolean isOpen;
        private boolean isWanted;

        Wait(FeedCalls calls, String name, Endpoint endpoint, Position from) {
            this.calls = calls;
            this.name = name;
            this.endpoint = endpoint;
            this.from = from;
            this.reached = from.offset();
        }

        /** After a failed read, the follower is back at an earlier position. */
        boolean covers(Position position) {
            return position.storeId() == from.storeId()
                    && position.offset() >= from.offset()
                    && position.offset() <= reached;
        }

        void probe(int millis) {
            isOpen = true;
            isWanted = false;
            calls.ask(name, endpoint, reached, 0, millis + FeedCalls.REPLY_MILLIS, this::take);
        }

        private void take(Optional<PageReply> reply) {
            isOpen = false;
            reply.filter(page -> page.status() == ReplicaStatus.DONE && page.storeId() == from.storeId())
                    .ifPresent(page -> {
                        reached = page.next();
                        if (page.more()) {
                            news.run();
                        } else if (isWanted && !node.isClosed()) {
                            probe(millis());
                        }
                    });
        }
    }
}
