package io.annulus.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.spi.message.RingRequest;
import io.annulus.spi.runtime.Sender;
import io.annulus.transport.frame.Frame;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ArrivalsTest {

    private static final Sender SENDER = new Sender(new NodeId("n1"), 1, new Endpoint("127.0.0.1", 1));

    private final List<Frame> frames = IntStream.range(0, 512)
            .mapToObj(i -> new Frame(SENDER, new RingRequest(i)))
            .toList();
    private final List<Frame> delivered = new ArrayList<>();
    private int wakeUps;
    private final Arrivals arrivals = new Arrivals(8, () -> wakeUps++);

    @Test
    void aTurnTakesOnlyItsShareAndWakesAThreadThatFoundNoRoom() {
        receive();
        assertFalse(arrivals.hasRoom());

        assertEquals(8, arrivals.deliver(delivered::add));

        assertTrue(arrivals.hasRoom());
        assertEquals(1, wakeUps);
    }

    @Test
    void anErrorOfAHandlerLosesOnlyItsMessage() {
        receive();
        assertThrows(
                StackOverflowError.class,
                () -> arrivals.deliver(frame -> {
                    throw new StackOverflowError();
                }));

        while (!arrivals.isEmpty()) {
            arrivals.deliver(delivered::add);
        }

        assertEquals(frames.subList(1, frames.size()), delivered);
    }

    private void receive() {
        frames.forEach(frame -> arrivals.add(frame, 1));
        assertTrue(arrivals.flush());
    }
}
