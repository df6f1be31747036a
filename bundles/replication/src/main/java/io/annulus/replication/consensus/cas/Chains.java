package io.annulus.replication.consensus.cas;

import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.replica.fence.RecordKey;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.consensus.KeyBallot;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.HybridClock;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * The keys that this node writes in quick succession. Their proposals carry a promise for the next round, which then needs no prepare. That promise
 * makes other nodes' reads take a round, so it is made only where another write is likely, and is closed at the first pause. Owned by the event loop.
 */
final class Chains {
    /** Many callers write a key twice, such as a cache that marks a load and then stores its value. */
    private static final int UNCHAINED_ROUNDS = 2;

    /** The longest pause between two rounds of a series. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** How long a key is remembered, and how long it is not chained after another node has used it. */
    private static final int MEMORY_MILLIS = 2_000;

    private static final long MEMORY_NANOS = TimeUnit.MILLISECONDS.toNanos(MEMORY_MILLIS);
    private static final int MOST_BYTES = 8 << 20;
    private static final int MOST_PROPOSAL_BYTES = MOST_BYTES / 16;
    private static final int LINK_BYTES = 200;
    private static final byte[] NO_PROPOSAL = new byte[0];
    private static final Cancellable NO_TIMER = () -> {};

    /**
     * The last round of a key.
     *
     * @param proposal encoded, because callers can change the array of a value; empty unless it has a promise that is still unused
     * @param rounds how many the series has had, up to {@link #UNCHAINED_ROUNDS}
     * @param quietNanos from when on no other node is expected
     */
    private record Link(
            KeyBallot ballot, byte[] proposal, int rounds, long decidedNanos, long quietNanos, Cancellable closing) {
        Link used(long nextQuietNanos) {
            return new Link(ballot, NO_PROPOSAL, rounds, decidedNanos, nextQuietNanos, NO_TIMER);
        }
    }

    private final NodeContext node;
    private final BiConsumer<RecordKey, KeyBallot> close;
    private final Map<RecordKey, Link> links = new LinkedHashMap<>();
    private long bytes;

    /** @param close has a round decided above a ballot */
    Chains(NodeContext node, BiConsumer<RecordKey, KeyBallot> close) {
        this.close = close;
        this.node = node;
    }

    /** The number of rounds that a write which begins now follows closely. */
    int earlierRounds(RecordKey key) {
        Link link = links.get(key);
        return link != null && node.now() - link.decidedNanos() < PAUSE_NANOS ? link.rounds() : 0;
    }

    /** Whether a proposal should carry a promise for the next round. */
    boolean expectsWrite(RecordKey key, int earlierRounds, int valueBytes) {
        Link link = links.get(key);
        return earlierRounds >= UNCHAINED_ROUNDS
                && link != null
                && node.now() - link.quietNanos() >= 0
                && valueBytes <= MOST_PROPOSAL_BYTES
                && node.ring().featureLevel() >= FeatureLevel.FIFTH;
    }

    /** The decided proposal whose promise the next round of a key may use. It is returned only once. */
    Optional<byte[]> take(RecordKey key, long epoch) {
        Link link = links.get(key);
        if (link == null || link.proposal().length == 0 || link.ballot().epoch() != epoch) {
            return Optional.empty();
        }
        replace(key, link.used(link.quietNanos()));
        return Optional.of(link.proposal());
    }

    /**
     * Whether an owner's open promise is this node's, which has proposed nothing under it. An expired value does not count, because the chain could
     * bring it back.
     */
    boolean isUnused(RecordKey key, AcceptorState state) {
        Link link = links.get(key);
        return link != null
                && link.proposal().length > 0
                && state.accepted().equals(link.ballot())
                && state.promised().equals(Ballots.promiseAfter(link.ballot()))
                && (state.value().value().isPresent() || state.value().expiryMillis() == 0);
    }

    /** A prepare has found this state. If another node has written it a moment ago, it will probably write again. */
    void found(RecordKey key, AcceptorState latest) {
        Link link = links.get(key);
        boolean isOwn =
                link != null && link.ballot().proposer() == latest.accepted().proposer();
        long ageMillis =
                node.clock().millis() - HybridClock.millisOf(latest.value().timestamp());
        boolean isRecent = link != null && isRemembered(link) || ageMillis < MEMORY_MILLIS;
        if (!isOwn && isRecent && !latest.accepted().equals(KeyBallot.NONE)) {
            replace(key, new Link(latest.accepted(), NO_PROPOSAL, 0, node.now(), node.now() + MEMORY_NANOS, NO_TIMER));
        }
    }

    /** Another node has asked this owner for a promise. */
    void sawRival(RecordKey key) {
        Link link = links.get(key);
        if (link != null) {
            replace(key, link.used(node.now() + MEMORY_NANOS));
        }
    }

    /** @param rounds of its series, with this one; 0 if it only read */
    void decided(RecordKey key, AcceptorState proposal, byte[] encoded, int rounds) {
        Link last = links.get(key);
        long now = node.now();
        long quietNanos = last == null ? now : last.quietNanos();
        KeyBallot ballot = proposal.accepted();
        boolean goesOn = !proposal.promised().equals(ballot) && now - quietNanos >= 0;
        Cancellable closing = goesOn ? node.at(now + PAUSE_NANOS, () -> close.accept(key, ballot)) : NO_TIMER;
        replace(
                key,
                new Link(
                        ballot,
                        goesOn ? encoded : NO_PROPOSAL,
                        Math.min(rounds, UNCHAINED_ROUNDS),
                        now,
                        quietNanos,
                        closing));
    }

    private void replace(RecordKey key, Link link) {
        Link last = links.remove(key);
        if (last != null) {
            last.closing().cancel();
        }
        bytes += sizeOf(key, link) - sizeOf(key, last);
        for (Iterator<Map.Entry<RecordKey, Link>> all = links.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<RecordKey, Link> eldest = all.next();
            if (bytes <= MOST_BYTES && isRemembered(eldest.getValue())) {
                break;
            }
            bytes -= sizeOf(eldest.getKey(), eldest.getValue());
            all.remove();
        }
        links.put(key, link);
    }

    private boolean isRemembered(Link link) {
        return node.now() - link.decidedNanos() < MEMORY_NANOS;
    }

    private static long sizeOf(RecordKey key, Link link) {
        return link == null ? 0 : LINK_BYTES + key.key().length + link.proposal().length;
    }
}
