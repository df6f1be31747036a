package io.annulus.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.cluster.Endpoint;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.RingRequest;
import io.annulus.spi.message.Verb;
import io.annulus.spi.message.WriteRequest;
import io.annulus.spi.runtime.Stage;
import io.annulus.transport.NodeIdentity;
import io.annulus.transport.TransportConfig;
import io.annulus.transport.TransportCounter;
import java.util.EnumSet;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A messenger with a network thread, beside one without. */
@Tag("slow")
@Timeout(60)
final class ThreadedMessengerTest extends OnTwoNodes {

    private static final int QUEUE_MESSAGES = 1_000;

    private final TestLoop loop = new TestLoop("threaded");
    private final TestLoop network = new TestLoop("network");
    private final BlockingQueue<Message> received = new LinkedBlockingQueue<>();
    private ThreadedMessenger messenger;
    private Endpoint peer;

    @BeforeEach
    void start() throws Exception {
        TransportConfig config = TestNode.config("test", directory, TestNode.LENGTHS, 24 << 20, 5_000, false);
        NodeIdentity identity = TestNode.identity("threaded", TestNode.freePort());
        messenger = new ThreadedMessenger(
                AeronMessenger.open(config, identity, identity.endpoint(), Optional.empty(), time), loop, network);
        messenger.listen(EnumSet.allOf(Verb.class), (from, message) -> {
            assertTrue(loop.onLoop());
            received.add(message);
        });
        two = new TestNode(config, TestNode.identity("two", TestNode.freePort()), time);
        peer = two.messenger.local();
        open.add(messenger);
        open.add(loop);
        open.add(network);
        open.add(two);
    }

    @Test
    void everyAcceptedMessageArrivesInOrder() throws Exception {
        int sent = 0;
        while (sent < 20_000) {
            int first = sent;
            sent = loop.call(() -> IntStream.iterate(first, next -> next + 1)
                    .filter(next -> !messenger.send(peer, new RingRequest(next)))
                    .findFirst()
                    .orElseThrow());
        }
        for (int i = 0; i < sent; i++) {
            assertEquals(new RingRequest(i), two.next().message());
        }
    }

    @Test
    void largeMessagesAndThoseToItselfArrive() throws Exception {
        assertTrue(send(peer, write(4 << 20)));
        assertTrue(two.send(messenger.local(), two.next().message()));
        assertEquals(4 << 20, ((WriteRequest) received.take()).record().length);

        assertTrue(send(messenger.local(), new RingRequest(1)));
        assertEquals(new RingRequest(1), received.take());
        assertFalse(send(peer, write(21 << 20)));
    }

    @Test
    void aFullQueueRefusesOnTheLoopUntilItsMessagesExpire() throws Exception {
        Endpoint nobody = new Endpoint("127.0.0.1", TestNode.freePort());
        assertEquals(QUEUE_MESSAGES, fill(nobody, new RingRequest(1)));
        network.call(() -> true);
        assertFalse(send(nobody, new RingRequest(2)));

        await(() -> messenger.stages().stream().mapToLong(Stage::refused).sum() == 2);
        time.moveOn(TimeUnit.SECONDS.toNanos(6));
        await(() -> messenger.send(nobody, new RingRequest(3)));
        assertEquals(QUEUE_MESSAGES, messenger.stats.get(TransportCounter.DROPPED_UNREACHABLE));
    }

    @Test
    void peersThatAreDownTakeNoRoomFromTheOthers() throws Exception {
        assertTrue(send(peer, write(60_000)));
        two.next();
        assertTrue(fill(new Endpoint("127.0.0.1", TestNode.freePort()), write(60_000)) > 350);

        await(() -> messenger.send(peer, write(60_000)));

        assertEquals(60_000, ((WriteRequest) two.next().message()).record().length);
    }

    @Test
    void aStuckLoopStopsTheSenderAndLosesNothing() throws Exception {
        assertTrue(two.send(messenger.local(), write(1)));
        received.take();
        CompletableFuture<Void> stuck = new CompletableFuture<>();
        loop.execute(stuck::join);
        int sent = 0;
        while (two.send(messenger.local(), write(10_000))) {
            sent++;
        }
        long read = messenger.stats.get(TransportCounter.BYTES_RECEIVED);
        stuck.complete(null);

        assertTrue(read < 3 * Arrivals.MOST_BYTES, read + " bytes waited for the loop");
        for (int i = 0; i < sent; i++) {
            assertEquals(10_000, ((WriteRequest) received.take()).record().length);
        }
    }

    @Test
    void aMessageThatAStuckNetworkThreadHasKeptTooLongIsDropped() throws Exception {
        assertTrue(send(peer, new RingRequest(1)));
        two.next();
        CompletableFuture<Void> stuck = new CompletableFuture<>();
        network.execute(stuck::join);
        assertTrue(send(peer, new RingRequest(2)));
        time.moveOn(TimeUnit.SECONDS.toNanos(6));
        assertTrue(send(peer, new RingRequest(3)));
        stuck.complete(null);

        assertEquals(new RingRequest(3), two.next().message());
    }

    @Test
    void aNewStoreIdAppliesFromTheNextMessage() throws Exception {
        assertTrue(loop.call(() -> {
            boolean isSent = messenger.send(peer, new RingRequest(1));
            messenger.changeStoreId(7);
            return isSent && messenger.send(peer, new RingRequest(2));
        }));

        assertEquals("threaded".hashCode(), two.next().from().storeId());
        assertEquals(7, two.next().from().storeId());
    }

    @Test
    void theLastMessageLeavesBeforeTheClose() throws Exception {
        assertTrue(send(peer, new RingRequest(1)));
        two.next();

        assertFalse(loop.call(() -> {
            messenger.send(peer, new RingRequest(2));
            messenger.close();
            return messenger.send(peer, new RingRequest(3));
        }));

        assertEquals(new RingRequest(2), two.next().message());
    }

    private boolean send(Endpoint to, Message message) throws Exception {
        return loop.call(() -> messenger.send(to, message));
    }

    private int fill(Endpoint to, Message message) throws Exception {
        return loop.call(() -> {
            int count = 0;
            while (messenger.send(to, message)) {
                count++;
            }
            return count;
        });
    }

    private void await(BooleanSupplier condition) throws Exception {
        while (!loop.call(condition::getAsBoolean)) {
            network.call(() -> true);
        }
    }

    private static WriteRequest write(int bytes) {
        return new WriteRequest(1, 2, "k", Optional.empty(), new byte[] {1}, new byte[bytes]);
    }
}
