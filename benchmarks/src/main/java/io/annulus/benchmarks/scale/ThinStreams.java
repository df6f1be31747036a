package io.annulus.benchmarks.scale;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * The request streams between a thin peer and the node, in Aeron's wire protocol but without a driver, whose files would take 28 MiB for each
 * peer. It copies the node's term length, and sends heartbeats and status messages by the rules of docs/design/transport.md. Offsets are
 * those of the flyweights in {@code io.aeron.protocol}. One thread.
 */
final class ThinStreams {
    private static final int PAD = 0;
    private static final int DATA = 1;
    private static final int NAK = 2;
    private static final int STATUS = 3;
    private static final int SETUP = 5;
    private static final int ROUND_TRIP = 6;
    private static final int HEADER = 32;
    private static final int STREAM = 2;
    private static final int SPARSE_TERM = 64 << 10;

    private final int session;
    private final Consumer<ByteBuffer> toPort;
    private final Consumer<ByteBuffer> toSender;

    /** Both are bounded by the load of the run. */
    private final Deque<ByteBuffer> unsent = new ArrayDeque<>();

    private final Deque<ByteBuffer> unconfirmed = new ArrayDeque<>();
    private int term;
    private long offered;
    private long sent;
    private long acked;
    private long limit;
    private long sentMillis;
    private long heardMillis;
    private long resentMillis;
    private int probes;

    private int nodeSession;
    private int nodeTerm;
    private int nodeFirstTerm;
    private long consumed;
    private long reported;
    private long statusMillis = Long.MAX_VALUE;

    ThinStreams(int session, Consumer<ByteBuffer> toPort, Consumer<ByteBuffer> toSender) {
        this.session = session;
        this.toPort = toPort;
        this.toSender = toSender;
    }

    /** Whether a datagram starts with a message. */
    static boolean isData(ByteBuffer datagram) {
        return datagram.getShort(6) == DATA && datagram.getInt(0) > 0;
    }

    boolean isConnected() {
        return limit > 0;
    }

    /** Takes a datagram of the node's stream. */
    void onStream(ByteBuffer datagram, Consumer<byte[]> messages) {
        if (datagram.getShort(6) == SETUP) {
            onSetup(datagram);
            return;
        }
        if (datagram.getInt(12) != nodeSession) {
            return;
        }
        long position = (long) (datagram.getInt(20) - nodeFirstTerm) * nodeTerm + datagram.getInt(8);
        if (position > consumed) {
            toSender.accept(
                    report(NAK, 28).putInt((int) Math.min(position - consumed, nodeTerm - consumed % nodeTerm)));
        } else if (datagram.getInt(0) > 0) {
            consume(datagram, (int) (consumed - position), messages);
        } else if (nodeTerm == SPARSE_TERM) {
            sendStatus();
        }
    }

    private void onSetup(ByteBuffer setup) {
        if (setup.getInt(12) != nodeSession) {
            nodeSession = setup.getInt(12);
            nodeFirstTerm = setup.getInt(20);
            nodeTerm = setup.getInt(28);
            consumed = 0;
            term = term == 0 ? nodeTerm : term;
        }
        sendStatus();
    }

    private void consume(ByteBuffer datagram, int from, Consumer<byte[]> messages) {
        for (int at = from; at < datagram.limit(); at += aligned(datagram.getInt(at))) {
            consumed += aligned(datagram.getInt(at));
            if (nodeTerm == SPARSE_TERM) {
                statusMillis = Math.min(statusMillis, millis() + 40);
            }
            if (datagram.getShort(at + 6) == DATA) {
                acked = Math.max(acked, datagram.getInt(at + 24) & -HEADER);
                byte[] message = new byte[datagram.getInt(at) - HEADER];
                datagram.get(at + HEADER, message);
                messages.accept(message);
            }
        }
        if (consumed - reported > window() / 4) {
            sendStatus();
        }
    }

    private int window() {
        return nodeTerm == SPARSE_TERM ? 20 << 10 : 128 << 10;
    }

    private void sendStatus() {
        reported = consumed;
        statusMillis = nodeTerm == SPARSE_TERM ? Long.MAX_VALUE : millis() + 500;
        toSender.accept(report(STATUS, 44).putInt(window()).putLong(session).putLong(1));
    }

    private ByteBuffer report(int type, int length) {
        ByteBuffer frame = frame(type, length, length).putInt(nodeSession).putInt(STREAM);
        return frame.putInt(nodeFirstTerm + (int) (consumed / nodeTerm)).putInt((int) (consumed % nodeTerm));
    }

    /** Takes what the node says about this peer's stream. */
    void onReport(ByteBuffer report) {
        long position = (long) report.getInt(16) * term + report.getInt(20);
        if (report.getShort(6) == ROUND_TRIP) {
            toPort.accept(report.put(5, (byte) 0));
        } else if (report.getShort(6) == NAK && millis() - resentMillis >= 20) {
            resentMillis = millis();
            unconfirmed.stream().filter(frame -> end(frame) > position).forEach(toPort);
        } else if (report.getShort(6) == STATUS) {
            heardMillis = millis();
            acked = Math.max(acked, position);
            limit = Math.max(limit, position + report.getInt(24));
            unconfirmed.removeIf(frame -> end(frame) <= position);
            flush();
        }
    }

    void offer(byte[] message) {
        int length = HEADER + message.length;
        int room = (int) (term - offered % term);
        if (aligned(length) > room) {
            unsent.add(header(PAD, room, HEADER, offered));
            offered += room;
        }
        boolean carriesAck = term == SPARSE_TERM && nodeTerm == SPARSE_TERM;
        statusMillis = carriesAck ? Long.MAX_VALUE : statusMillis;
        unsent.add(header(DATA, length, aligned(length), offered)
                .putLong(carriesAck ? (long) nodeSession << 32 | consumed | 3 : sparseFlag())
                .put(message));
        offered += aligned(length);
        flush();
    }

    private void flush() {
        while (!unsent.isEmpty() && end(unsent.peek()) <= limit) {
            ByteBuffer frame = unsent.remove();
            unconfirmed.add(frame);
            sent = end(frame);
            sentMillis = millis();
            probes = 3;
            toPort.accept(frame);
        }
    }

    /** Sends the setup frame, heartbeat or status message that is due. */
    void tick() {
        long now = millis();
        if (now >= statusMillis) {
            sendStatus();
        }
        if (term == 0 || now - sentMillis < 100) {
            return;
        }
        boolean needsHeartbeat = term == SPARSE_TERM
                ? acked < offered || now - heardMillis >= 8_000
                : probes > 0 || now - sentMillis >= 1_000;
        if (!isConnected()) {
            sentMillis = now;
            toPort.accept(header(SETUP, 40, 40, 0).putInt(0).putInt(term).putInt(1_408));
        } else if (needsHeartbeat) {
            sentMillis = now;
            if (--probes >= 0 || probes % 3 == 0 || term != SPARSE_TERM) {
                toPort.accept(header(DATA, 0, HEADER, sent).putLong(sparseFlag()));
            }
        }
    }

    private long sparseFlag() {
        return term == SPARSE_TERM ? 1 : 0;
    }

    private long end(ByteBuffer frame) {
        return (long) frame.getInt(20) * term + frame.getInt(8) + aligned(frame.getInt(0));
    }

    private ByteBuffer header(int type, int length, int bytes, long position) {
        ByteBuffer frame = frame(type, length, bytes).putInt((int) (position % term));
        return frame.putInt(session).putInt(STREAM).putInt((int) (position / term));
    }

    private static ByteBuffer frame(int type, int length, int bytes) {
        byte unfragmented = (byte) (type <= DATA ? 0xC0 : 0);
        ByteBuffer frame = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
        return frame.putInt(length).put((byte) 0).put(unfragmented).putShort((short) type);
    }

    private static int aligned(int length) {
        return length + HEADER - 1 & -HEADER;
    }

    private static long millis() {
        return System.nanoTime() / 1_000_000;
    }
}
