package io.annulus.transport.aeron;

import io.aeron.driver.NetworkPublication;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;

/** An outgoing stream. A sparse one sends heartbeats only while it waits for an acknowledgement or a keepalive is due. Loop only. */
final class Outflow extends Flow {

    /** After this many heartbeat intervals without an answer, messages wait: a receiver that restarts would join the stream behind them. */
    private static final int MAX_UNANSWERED = 5;

    private final Flows flows;
    private final NetworkPublication publication;
    private final Heartbeats heartbeats;
    private final Runnable onAnswer;
    private final Retransmissions retransmissions = new Retransmissions();
    private int initialTermId;

    /** Whether the receiver's release acknowledges sparse streams. */
    private boolean peerAcks;

    private long statusNanos;
    private boolean isProbing;
    private int unanswered;
    private boolean hasEnded;

    /** The low 32 bits of two positions. Data that waits for the window counts as offered, so a lost window update is asked for again. */
    private int offered;

    private int acked;

    /** @param onAnswer called when the receiver of a sparse stream acknowledges new data */
    Outflow(Flows flows, NetworkPublication publication, Runnable onAnswer) {
        this.flows = flows;
        this.publication = publication;
        this.onAnswer = onAnswer;
        this.heartbeats = new Heartbeats(publication.streamId(), flows.nanos());
        flows.outflows.put(publication.sessionId(), this);
        flows.add(this);
    }

    int streamId() {
        return publication.streamId();
    }

    /** Call it before the first message. */
    void makeSparse(int firstTermId) {
        initialTermId = firstTermId;
        flows.markSparse(this);
        DriverAccess.setTimeout(publication, SparseFormat.TIMEOUT_NANOS);
    }

    /** Whether the receiver is silent unless it has something to acknowledge. */
    boolean usesAcks() {
        return isSparse && peerAcks;
    }

    /** Whether the receiver's silence is no sign that it has gone. A keepalive gets a second to be answered. */
    boolean isResting(long nowNanos) {
        return usesAcks() && nowNanos - statusNanos < SparseFormat.KEEPALIVE_NANOS + Heartbeats.IDLE_INTERVAL_NANOS;
    }

    /** Whether the receiver of a sparse stream has stopped answering. */
    boolean isUnanswered() {
        return unanswered >= MAX_UNANSWERED;
    }

    /** Whether the receiver of a sparse stream has confirmed its end. It answers no further heartbeat. */
    boolean hasEnded() {
        return hasEnded;
    }

    void onOffered(long position) {
        offered = (int) position;
        flows.wake(this);
    }

    /** Records that data, a setup frame or the end of the stream was sent. */
    void onActivity(long nowNanos) {
        heartbeats.onActivity(nowNanos);
        flows.watch(this);
    }

    /** Records a heartbeat that Aeron wants to send, and returns whether to send it. */
    boolean admitHeartbeat(long nowNanos) {
        if (!usesAcks()) {
            boolean isSent = heartbeats.admit(nowNanos);
            flows.watch(this);
            return isSent;
        }
        isProbing |= Math.max(nowNanos - statusNanos, nowNanos - dueNanos()) >= SparseFormat.KEEPALIVE_NANOS;
        if (!hasTimer()) {
            return false;
        }
        unanswered++;
        onActivity(nowNanos);
        // An overloaded receiver must not get ten heartbeats a second from each of its peers.
        return unanswered <= Heartbeats.PROBES || unanswered % Heartbeats.PROBES == 0;
    }

    void onStatusMessage(StatusMessageFlyweight message, long nowNanos) {
        heartbeats.onStatusMessage(nowNanos);
        flows.wake(this);
        if ((message.flags() & StatusMessageFlyweight.SEND_SETUP_FLAG) != 0) {
            // The receiver has lost the stream, and may run another release now.
            peerAcks = false;
            return;
        }
        // A receiver that has just joined the stream learns from a heartbeat that it is sparse.
        isProbing = !peerAcks;
        peerAcks = message.groupTag() == DatagramSizes.JOINS_SEGMENTS;
        statusNanos = nowNanos;
        unanswered = 0;
        hasEnded = usesAcks() && (message.flags() & StatusMessageFlyweight.END_OF_STREAM_FLAG) != 0;
        onAck((message.consumptionTermId() - initialTermId) * SparseFormat.TERM_BYTES
                + message.consumptionTermOffset());
    }

    void onAck(int position) {
        if (isSparse && position - acked > 0 && offered - position >= 0) {
            acked = position;
            unanswered = 0;
            if (peerAcks) {
                onAnswer.run();
            }
        }
    }

    /** Keeps the NAK for {@link #retransmit}. */
    void onNak(NakFlyweight nak) {
        retransmissions.report(new Retransmissions.Gap(nak.termId(), nak.termOffset(), nak.length()));
    }

    void onRefusedSend() {
        retransmissions.onRefusedSend();
    }

    void retransmit(long nowNanos) {
        retransmissions.take(nowNanos).ifPresent(gap -> {
            // Aeron ignores a repeated NAK until a run of the stream has noticed that the last retransmission is old.
            run(nowNanos);
            flows.wake(this);
            publication.onNak(gap.termId(), gap.offset(), gap.bytes());
        });
    }

    @Override
    int run(long nowNanos) {
        return DriverAccess.run(publication, flows.sentBytes(), nowNanos);
    }

    @Override
    boolean hasTimer() {
        return usesAcks() ? isProbing || acked != offered : !heartbeats.isIdle();
    }

    @Override
    long dueNanos() {
        return heartbeats.dueNanos();
    }

    void close() {
        flows.outflows.remove(publication.sessionId());
        flows.remove(this);
    }
}
