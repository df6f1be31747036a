package io.annulus.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.simulator.fake.Seeds;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.junit.jupiter.api.Test;

class EventQueueTest {

    private static final Comparator<Event> ORDER =
            Comparator.<Event>comparingLong(event -> event.nanos).thenComparingLong(event -> event.order);

    private final EventQueue queue = new EventQueue();
    private final PriorityQueue<Event> model = new PriorityQueue<>(ORDER);

    private void add(long delayNanos) {
        model.add(queue.add(delayNanos, Event.Place.WORLD, null, "test", () -> {}));
    }

    @Test
    void eventsComeByTimeAndThenAsTheyWereAdded() {
        SimulatedRandom random = new SimulatedRandom(Seeds.seed());
        for (int step = 0; step < 20_000; step++) {
            for (long more = random.between(0, model.size() < 2_000 ? 3 : 1); more > 0; more--) {
                // Often the same moment, and often this very one.
                add(random.between(0, 3) * random.between(0, 20));
            }
            if (!model.isEmpty()) {
                assertEquals(model.element().nanos, queue.nextNanos());
                assertEquals(model.remove(), queue.take());
            }
        }
        while (!model.isEmpty()) {
            assertEquals(model.remove(), queue.take());
        }
        assertTrue(queue.isIdle());
    }
}
