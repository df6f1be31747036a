package io.annulus.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.loop.Budget;
import io.annulus.support.scan.Pacer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PacerTest {

    private static final int PAGE = 1_000;

    private final SimulatedWorld world = new SimulatedWorld(1);
    private final SimulatedNode node = world.addNodes(1).get(0);
    private Pacer pacer;
    private int pages;

    @Test
    void paceIsKept() {
        begin(10_000, false);
        world.runFor(Duration.ofSeconds(10));

        assertTrue(Math.abs(pages - 100) <= 2, pages + " pages of 1000 bytes in 10 s");
    }

    @Test
    void workThatNeverRestsCannotStarveIt() {
        begin(10_000, false);
        Budget budget = node.loop().background();
        for (int i = 0; i < 100; i++) {
            budget.noteClients(node.time().nanos(), 100_000_000, 1);
            budget.spend(Budget.Job.STREAMING, 2 << 20);
            world.runFor(Duration.ofMillis(100));
        }

        assertTrue(pages > 15 && pages < 50, pages + " pages in 10 s");
    }

    @Test
    void pauseLetsNothingIn() {
        begin(10_000, true);
        world.runFor(Duration.ofSeconds(10));
        assertEquals(0, pages);

        node.run(() -> pacer.set(10_000, false));
        world.runFor(Duration.ofSeconds(1));
        assertTrue(pages >= 9 && pages <= 12, pages + " pages in 1 s");
    }

    /** The debt of a page at the slow pace would last for 1000 seconds. */
    @Test
    void newPaceHoldsAtOnce() {
        begin(1, false);
        world.runFor(Duration.ofSeconds(1));
        assertEquals(1, pages);

        node.run(() -> pacer.set(10_000, false));
        world.runFor(Duration.ofSeconds(1));
        assertTrue(pages >= 9, pages + " pages in 1 s");
    }

    @Test
    void whatWasNotTakenIsGivenBack() {
        begin(10_000, false);
        node.run(() -> pacer.charge(100_000));
        node.run(() -> pacer.charge(-100_000));
        world.runFor(Duration.ofSeconds(1));

        assertTrue(pages >= 9, pages + " pages in 1 s");
    }

    /** As after each page that both sides have alike: it is charged as a full one, and nothing comes. */
    @Test
    void whoWaitsForBytesThatAreGivenBackWaitsNoLonger() {
        begin(10_000, false);
        node.run(() -> pacer.charge(100_000));
        world.runFor(Duration.ofMillis(500));
        assertEquals(1, pages);

        node.run(() -> pacer.charge(-100_000));
        world.runFor(Duration.ofSeconds(1));
        assertTrue(pages >= 9, pages + " pages in 1 s");
    }

    private void begin(long bytesPerSecond, boolean paused) {
        node.run(() -> {
            pacer = new Pacer(node.loop(), node.time(), Budget.Job.STREAMING, bytesPerSecond, paused);
            next();
        });
    }

    private void next() {
        pacer.await(() -> {
            pages++;
            pacer.charge(PAGE);
            node.loop().execute(this::next);
        });
    }
}
