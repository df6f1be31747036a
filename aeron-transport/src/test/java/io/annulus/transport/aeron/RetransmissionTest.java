package io.annulus.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.message.WriteRequest;
import io.annulus.api.runtime.TimeSource;
import io.annulus.simulator.fake.TestTime;
import io.annulus.transport.TransportCounter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two real messengers on the test's own clock. With many other peers, their streams are sparse. */
class RetransmissionTest {

    /** Longer than the 10 ms for which Aeron ignores a repeated NAK. */
    private static final int SLOW_TURN_MILLIS = 20;

    private static final int REQUEST_BYTES = 8_000;
    private static final int BULK_BYTES = 70_000;

    @TempDir
    private Path directory;

    private final AtomicLong nanos = new AtomicLong(TimeUnit.DAYS.toNanos(1));
    private final TimeSource time = new TestTime(nanos::get, () -> TimeUnit.NANOSECONDS.toMillis(nanos.get()));

    @ParameterizedTest
    @ValueSource(ints = {0, Peers.STEADY_PEERS})
    void aSlowSenderRetransmitsOnceForAllQueuedNaksOfAStream(int otherPeers) throws IOException {
        try (SteppedNode sender = new SteppedNode("one", directory.resolve("one"), time);
                SteppedNode receiver = new SteppedNode("two", directory.resolve("two"), time)) {
            for (int i = 0; i < otherPeers; i++) {
                assertTrue(sender.messenger.send(sender.silentPeer(), write(0)));
            }
            sendOnTwoStreams(sender, receiver);
            for (int i = 0; i < 15_000 && receiver.received.size() < 2; i++) {
                sender.awaitEvent(TimeUnit.MILLISECONDS.toNanos(1));
                run(1, 1, sender, receiver);
            }
            run(100, SLOW_TURN_MILLIS, sender, receiver);
            long before = retransmissions(sender);

            receiver.losesIncoming = () -> true;
            sendOnTwoStreams(sender, receiver);
            run(5, 1, sender, receiver);
            receiver.losesIncoming = () -> false;
            // Heartbeats reveal the loss, and the receiver reports it while the sender is busy.
            run(8, SLOW_TURN_MILLIS, sender);
            run(50, 1, receiver);
            run(100, SLOW_TURN_MILLIS, sender, receiver);

            assertTrue(receiver.messenger.counters().get("transport.losses.noticed") >= 50);
            // The NAKs that were still in the relay cause a second round.
            long resent = retransmissions(sender) - before;
            assertTrue(resent >= 2 && resent <= 4, resent + " retransmissions");
            assertEquals(4, receiver.received.size());
            assertEquals(0, sender.messenger.stats().get(TransportCounter.AERON_ERRORS));
        }
    }

    private void run(int steps, int stepMillis, SteppedNode... nodes) throws IOException {
        for (int i = 0; i < steps; i++) {
            nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(stepMillis));
            for (SteppedNode node : nodes) {
                node.step();
            }
        }
    }

    private static long retransmissions(SteppedNode node) {
        return node.messenger.counters().get("transport.datagrams.sent.again");
    }

    private static void sendOnTwoStreams(SteppedNode from, SteppedNode to) {
        assertTrue(from.messenger.send(to.messenger.local(), write(REQUEST_BYTES)));
        assertTrue(from.messenger.send(to.messenger.local(), write(BULK_BYTES)));
    }

    private static WriteRequest write(int bytes) {
        return new WriteRequest(1, 1, "k", Optional.empty(), new byte[1], new byte[bytes]);
    }
}
