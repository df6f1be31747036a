package io.annulus.transport.aeron;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.ReservedValueSupplier;
import io.aeron.exceptions.RegistrationException;
import io.annulus.api.cluster.Endpoint;
import io.annulus.spi.runtime.TimeSource;
import io.annulus.transport.TrafficClass;
import io.annulus.transport.TransportConfig;
import io.annulus.transport.TransportCounter;
import io.annulus.transport.TransportStats;
import io.annulus.transport.frame.FrameWriter;
import io.annulus.transport.frame.Outgoing;
import io.annulus.transport.frame.OutgoingQueue;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The way to one peer: a publication, opened without waiting for it, and a queue for what it does not take at once. Loop
 * only.
 */
final class Peer {

    private static final long NONE = Aeron.NULL_VALUE;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int BATCH = 64;

    /** An unused stream whose receiver has gone is closed after this long, however long the idle time is. */
    private static final long GONE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** A long frame may take long, as long as its parts go on going. */
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * A stream that takes nothing for so long is opened anew: a driver that could not map it at first, for want of room or descriptors, takes no
     * notice of it any more.
     */
    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(20);

    /** The same for a stream that replaces a sparse one, which then returns before the queued messages expire. */
    private static final long TRIAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Most bytes that go in one turn of the loop, so that the next one comes soon. */
    private static final int TURN_BYTES = 64 << 10;

    /** How often a full queue is searched for what has expired. */
    private static final long SEARCH_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The terms of a bulk stream to a distant peer. Half of one is in flight, which is 30 MB/s at a round trip of 70 ms. */
    static final int WIDE_TERM_BYTES = 4 << 20;

    /** A sparse stream gets the configured terms when this much is sent in a second, or waits. */
    private static final int BUSY_BYTES = 256 << 10;

    /** It may become sparse again after this long without a second of an eighth of that. */
    private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** What all lanes and peers of a messenger share. */
    record Shared(
            TransportConfig config,
            EmbeddedAeron aeron,
            FrameWriter writer,
            TimeSource time,
            TransportStats stats,
            FaultLog faults) {}

    /** What went to a peer, and what did not. */
    record Sent(long messages, long bytes, long waitingBytes, long refused) {

        static final Sent NOTHING = new Sent(0, 0, 0, 0);
    }

    /** What is queued, and why nothing can be added. */
    record Backlog(long bytes, int messages, Optional<TransportCounter> refusal) {

        static final Backlog NONE = new Backlog(0, 0, Optional.empty());
    }

    private final Endpoint endpoint;
    private final TrafficClass traffic;
    private final Shared shared;
    private final Flows flows;
    private final ReservedValueSupplier reserved = (term, offset, length) -> reservedValue();
    private final OutgoingQueue queue;
    private final byte[] partHeader = new byte[FrameWriter.PART_HEADER_BYTES];
    private final UnsafeBuffer header = new UnsafeBuffer(partHeader);
    private final UnsafeBuffer body = new UnsafeBuffer(0, 0);

    /** Whether {@link Peers} will poll this peer. */
    boolean isScheduled;

    /** The peer's sparse stream to this node, or null. */
    Inflow opposite;

    /** The length of the terms unless the stream is sparse. */
    private int termBytes;

    private boolean isSparse;

    /** Whether the stream has been sparse. It then falls back to that if longer terms cannot be opened. */
    private boolean wasSparse;

    private long sparseUntilNanos;
    private long secondBytes;
    private long busyNanos;

    /** Whether wider terms were tried. If a stream cannot be opened with them, it stays with the configured ones. */
    private boolean wasWidened;

    private ExclusivePublication publication;
    private Outflow outflow;
    private int largestOffer;
    private long registrationId = NONE;
    private long retryNanos;
    private long usedNanos;

    /** Whether Aeron has taken nothing since a moment, and which: the first refusal, or when a stream was asked for. */
    private boolean isStuck;

    private long stuckNanos;

    private long searchedNanos;
    private long frames;
    private long sentMessages;
    private long sentBytes;
    private long refused;

    /** Why the peer takes nothing, as the log says it; once is enough until it does. */
    private String lostFor = "";

    Peer(Endpoint endpoint, TrafficClass traffic, Shared shared, OutgoingQueue queue, long nowNanos) {
        this.endpoint = endpoint;
        this.traffic = traffic;
        this.shared = shared;
        this.flows = shared.aeron.sockets().flows();
        this.busyNanos = nowNanos;
        this.termBytes = shared.aeron.termBytes(traffic);
        this.searchedNanos = nowNanos;
        this.queue = queue;
        this.usedNanos = nowNanos;
        this.retryNanos = nowNanos;
    }

    Sent sent() {
        return new Sent(sentMessages, sentBytes, queue.bytes(), refused);
    }

    Endpoint endpoint() {
        return endpoint;
    }

    boolean isSparse() {
        return isSparse;
    }

    /** Uses a sparse stream from the next message on. The peer must have no work. */
    void makeSparse(long nowNanos) {
        isSparse = true;
        wasSparse = true;
        sparseUntilNanos = nowNanos;
        reopen(nowNanos);
    }

    /** Restarts the measurement of the rate, and returns whether the stream could now be replaced by a sparse one. */
    boolean endSecond(long nowNanos) {
        if (secondBytes >= BUSY_BYTES / 8 || hasWork()) {
            busyNanos = nowNanos;
        }
        secondBytes = 0;
        return !isSparse && nowNanos - busyNanos > CALM_NANOS;
    }

    private long reservedValue() {
        if (!isSparse) {
            return 0;
        }
        return opposite == null || opposite.isClosed ? SparseFormat.SPARSE : opposite.carryAck();
    }

    /** Whether the address failed a moment ago. */
    boolean isShunned(long nowNanos) {
        return publication == null && registrationId == NONE && retryNanos - nowNanos > 0;
    }

    /** Whether a message needs not wait; bulk always does, because each turn sends a limited amount of it. */
    private boolean mayPass() {
        return publication != null && queue.isEmpty() && traffic != TrafficClass.BULK && !outflow.isUnanswered();
    }

    void countRefused(int messages) {
        refused += messages;
    }

    Backlog backlog(long nowNanos) {
        Optional<TransportCounter> refusal = isShunned(nowNanos)
                ? Optional.of(TransportCounter.REFUSED_NO_ROUTE)
                : Optional.of(TransportCounter.REFUSED_QUEUE_FULL).filter(full -> !mayTake(1, nowNanos));
        return new Backlog(queue.bytes(), queue.size(), refusal);
    }

    /** Whether a message may go past the queue or has room in it; peers that are down fill no other peer's way. */
    boolean mayTake(long bytes, long nowNanos) {
        if (mayPass() || queue.hasRoom(bytes)) {
            return true;
        }
        if (nowNanos - searchedNanos >= SEARCH_NANOS) {
            searchedNanos = nowNanos;
            dropped(queue.expire(nowNanos), "the requests have timed out");
        }
        return queue.hasRoom(bytes);
    }

    /**
     * Sends a frame or queues a copy of it; false when there is no room.
     *
     * @param expiresNanos from when on nobody has a use for it
     */
    boolean send(DirectBuffer frame, int length, long expiresNanos, long nowNanos) {
        usedNanos = nowNanos;
        secondBytes += length;
        if (length <= largestOffer && mayPass() && offerWhole(frame, length)) {
            countSent(length);
            return true;
        }
        if (!queue.hasRoom(length)) {
            return false;
        }
        byte[] copy = new byte[length];
        frame.getBytes(0, copy);
        queue.add(new Outgoing(copy, ++frames, expiresNanos));
        return true;
    }

    /** Tries again at the end of a term, because otherwise all further messages of the turn would be copied into the queue. */
    private boolean offerWhole(DirectBuffer frame, int length) {
        long result = publication.offer(frame, 0, length, reserved);
        return offered(result == Publication.ADMIN_ACTION ? publication.offer(frame, 0, length, reserved) : result);
    }

    /** Whether messages are queued or a stream is being opened. */
    boolean hasWork() {
        return !queue.isEmpty() || registrationId != NONE;
    }

    /**
     * Opens the publication when it is not, sends what waits, drops what has waited for too long.
     *
     * @param isFar whether a peer is so distant that the configured terms limit its bulk stream
     * @return the number of bytes sent
     */
    long poll(long nowNanos, Predicate<Endpoint> isFar) {
        if (!hasWork()) {
            return 0;
        }
        if (isStuck && nowNanos - stuckNanos > (isOnTrial() ? TRIAL_NANOS : STUCK_NANOS)) {
            giveUpStream(nowNanos);
        }
        if (publication == null) {
            connect(nowNanos);
        }
        if (registrationId != NONE) {
            shared.aeron.sockets().resolver().wakeUp();
            shared.aeron.sockets().retrySoon();
        }
        dropped(queue.expireFirst(nowNanos), "the peer accepted no messages for too long");
        long bytes = 0;
        for (int i = 0; i < BATCH && publication != null && bytes < TURN_BYTES && !queue.isEmpty(); i++) {
            if (wantsWiderTerms() && isFar.test(endpoint)) {
                widen(nowNanos);
                break;
            }
            int pushed = push(queue.next(), nowNanos);
            if (pushed == 0) {
                break;
            }
            bytes += pushed;
        }
        return bytes;
    }

    /** Whether more than a window waits, and the stream can be replaced without cutting a frame. */
    private boolean wantsWiderTerms() {
        return traffic == TrafficClass.BULK
                && !isSparse
                && !wasWidened
                && termBytes < WIDE_TERM_BYTES
                && publication != null
                && queue.bytes() > termBytes / 2
                && queue.next().sent() == 0;
    }

    /** Leaves the sparse stream if there is room for an ordinary one, and otherwise stays with it for a second. */
    void outgrow(boolean hasRoom, long nowNanos) {
        sparseUntilNanos = nowNanos + RETRY_NANOS;
        if (hasRoom) {
            isSparse = false;
            busyNanos = nowNanos;
            reopen(nowNanos);
        }
    }

    /** Whether the stream is sparse but busy, and can be replaced without cutting a frame. */
    boolean hasOutgrownSparse(long nowNanos) {
        return isSparse
                && Math.max(secondBytes, queue.bytes()) >= BUSY_BYTES
                && nowNanos - sparseUntilNanos >= 0
                && registrationId == NONE
                && (queue.isEmpty() || queue.next().sent() == 0);
    }

    /** Whether the stream replaces a sparse one, and the peer has not accepted it yet. */
    private boolean isOnTrial() {
        return wasSparse && !isSparse && publication != null && publication.position() == 0;
    }

    private void widen(long nowNanos) {
        wasWidened = true;
        termBytes = WIDE_TERM_BYTES;
        reopen(nowNanos);
    }

    /** Has the next message open a new stream. Aeron still delivers what the old one has taken. */
    private void reopen(long nowNanos) {
        if (publication != null) {
            retryNanos = nowNanos;
            isStuck = false;
            closePublication();
        }
    }

    /** Returns to shorter terms, because either node may lack the room for long ones. True if the stream becomes sparse. */
    private boolean fallBack(long nowNanos) {
        termBytes = shared.aeron.termBytes(traffic);
        if (wasSparse && !isSparse) {
            isSparse = true;
            sparseUntilNanos = nowNanos + CALM_NANOS;
            return true;
        }
        return false;
    }

    private void connect(long nowNanos) {
        if (registrationId == NONE) {
            if (retryNanos - nowNanos <= 0) {
                retryNanos = nowNanos + RETRY_NANOS;
                stuckSince(nowNanos);
                shared.aeron.keepFolders();
                registrationId = shared.aeron
                        .client()
                        .asyncAddExclusivePublication(
                                shared.aeron.channelTo(endpoint, isSparse ? SparseFormat.TERM_BYTES : termBytes),
                                traffic.streamId());
                flows.sweepSoon();
            }
            return;
        }
        try {
            publication = shared.aeron.client().getExclusivePublication(registrationId);
            if (publication != null) {
                registrationId = NONE;
                onOpened();
            }
        } catch (RegistrationException e) {
            registrationId = NONE;
            if (fallBack(nowNanos)) {
                retryNanos = nowNanos;
                return;
            }
            retryNanos = nowNanos + RETRY_NANOS;
            dropped(queue.clear(), e.getMessage());
        }
    }

    private void onOpened() {
        largestOffer = Math.min(publication.maxMessageLength(), shared.aeron.largestOffer(traffic));
        outflow = flows.outflows.get(publication.sessionId());
        if (isSparse) {
            outflow.makeSparse(publication.initialTermId());
        }
    }

    private void stuckSince(long nowNanos) {
        if (!isStuck) {
            isStuck = true;
            stuckNanos = nowNanos;
        }
    }

    private void giveUpStream(long nowNanos) {
        fallBack(nowNanos);
        isStuck = false;
        if (registrationId != NONE) {
            shared.aeron.client().asyncRemovePublication(registrationId);
            registrationId = NONE;
        } else if (publication != null) {
            closePublication();
        }
    }

    /** Offers a frame, or the next part of it, and gives its length; 0 when Aeron takes nothing now. */
    private int push(Outgoing outgoing, long nowNanos) {
        byte[] frame = outgoing.frame();
        int size = frame.length;
        long result;
        if (outflow.isUnanswered()) {
            result = Publication.NOT_CONNECTED;
        } else if (size > largestOffer || outgoing.sent() > 0) {
            size = Math.min(frame.length - outgoing.sent(), largestOffer - partHeader.length);
            shared.writer.writePartHeader(partHeader, outgoing.frameId(), frame.length, outgoing.sent());
            body.wrap(frame, outgoing.sent(), size);
            result = publication.offer(header, 0, partHeader.length, body, 0, size, reserved);
        } else {
            body.wrap(frame);
            result = publication.offer(body, 0, size, reserved);
        }
        if (!offered(result)) {
            return 0;
        }
        outgoing.advance(size, nowNanos + PROGRESS_NANOS);
        if (outgoing.isDone()) {
            queue.remove();
            countSent(frame.length);
        }
        return size;
    }

    private boolean offered(long result) {
        if (result == Publication.CLOSED || result == Publication.MAX_POSITION_EXCEEDED) {
            closePublication();
        }
        if (result == Publication.ADMIN_ACTION) {
            // Aeron has rotated its term. No datagram will announce that the stream accepts messages again.
            shared.aeron.sockets().retryNow();
            outflow.onOffered(publication.position());
        }
        if (result > 0) {
            outflow.onOffered(result);
            isStuck = false;
        } else {
            stuckSince(shared.time.nanos());
        }
        return result > 0;
    }

    private void countSent(int length) {
        sentMessages++;
        lostFor = "";
        sentBytes += length;
        shared.stats.count(TransportCounter.FRAMES_SENT);
        shared.stats.add(TransportCounter.BYTES_SENT, length);
    }

    private void dropped(int messages, String why) {
        if (messages > 0) {
            shared.stats.add(TransportCounter.DROPPED_UNREACHABLE, messages);
            if (!why.equals(lostFor) && shared.faults.dropped(messages + " queued for " + endpoint + ": " + why)) {
                lostFor = why;
            }
        }
    }

    /** Whether nothing was sent for so long, and nothing waits. */
    boolean isIdle(long nowNanos, long idleNanos) {
        boolean isConnected = publication != null && publication.isConnected();
        return !hasWork() && nowNanos - usedNanos > (isConnected ? idleNanos : Math.min(idleNanos, GONE_NANOS));
    }

    private void closePublication() {
        publication.close();
        publication = null;
        outflow = null;
    }

    void close() {
        queue.clear();
        if (publication != null) {
            closePublication();
        }
    }
}
