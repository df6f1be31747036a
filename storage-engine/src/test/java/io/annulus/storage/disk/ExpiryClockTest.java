package io.annulus.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.simulator.fake.TestClock;
import io.annulus.storage.testkit.Seed;
import io.annulus.storage.testkit.StepWorld;
import org.junit.jupiter.api.Test;

class ExpiryClockTest {
    private static final long NOW = 5000;

    private final StepWorld world = new StepWorld(Seed.random("ExpiryClockTest"));
    private final TestClock node = new TestClock(() -> NOW << 16);
    private final ExpiryClock clock = new ExpiryClock();

    @Test
    void nothingExpiresButByAClockThatIsTrusted() {
        clock.follow(world, node);
        assertEquals(0, clock.getAsLong());
        world.settle();
        assertEquals(NOW, clock.getAsLong());

        node.isWrong = true;
        world.ring();
        world.settle();

        assertEquals(0, clock.getAsLong());
    }

    @Test
    void itsTimerEndsWithIt() {
        clock.follow(world, node);
        world.settle();

        clock.end();
        world.settle();

        assertEquals(0, world.timers());
    }
}
