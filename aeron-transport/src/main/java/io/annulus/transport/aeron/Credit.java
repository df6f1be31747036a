package io.annulus.transport.aeron;

import io.annulus.transport.TransportCounter;
import java.util.Optional;

/**
 * The room in a send queue of the network thread, as the event loop sees it. A message uses room from the moment that the loop accepts it. Each
 * count has one writer and the loop's view can only lag, so the loop never accepts more than fits.
 */
final class Credit {

    /** What the network thread publishes: the totals that have left the queue, and why the queue takes nothing now. */
    private record Freed(long bytes, long messages, Optional<TransportCounter> refusal) {}

    private final long mostBytes;
    private final long mostMessages;

    /** Written by the network thread, read by the event loop. */
    private volatile Freed freed = new Freed(0, 0, Optional.empty());

    // Owned by the event loop.
    private long spentBytes;
    private long spentMessages;

    // Owned by the network thread.
    private long takenBytes;
    private long takenMessages;

    Credit(long mostBytes, long mostMessages) {
        this.mostBytes = mostBytes;
        this.mostMessages = mostMessages;
    }

    /** Why a message cannot be sent now. An unused queue takes one of any size. Event loop. */
    Optional<TransportCounter> refusal(long bytes) {
        Freed seen = freed;
        long messages = spentMessages - seen.messages();
        boolean fits = messages == 0 || messages < mostMessages && spentBytes - seen.bytes() + bytes <= mostBytes;
        return fits ? seen.refusal() : Optional.of(TransportCounter.REFUSED_QUEUE_FULL);
    }

    /** Event loop. */
    void spend(long bytes) {
        spentBytes += bytes;
        spentMessages++;
    }

    /** Whether a new credit would behave alike. Event loop. */
    boolean isUnused() {
        Freed seen = freed;
        return spentMessages == seen.messages() && seen.refusal().isEmpty();
    }

    /** A message has been sent, queued or dropped. Network thread. */
    void taken(long bytes) {
        takenBytes += bytes;
        takenMessages++;
    }

    /** Gives back the room of all taken messages that are no longer queued. Network thread. */
    void settle(Peer.Backlog backlog) {
        freed = new Freed(takenBytes - backlog.bytes(), takenMessages - backlog.messages(), backlog.refusal());
    }
}
