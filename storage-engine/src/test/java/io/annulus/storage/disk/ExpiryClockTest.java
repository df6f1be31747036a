package io.annulus.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.runtime.HybridClock;
import io.annulus.storage.testkit.Seed;
import io.annulus.storage.testkit.StepWorld;
import org.junit.jupiter.api.Test;

class ExpiryClockTest {
    private static final long NOW = 5000;

    private final StepWorld world = new StepWorld(Seed.random("ExpiryClockTest"));
    private final NodeClock node = new NodeClock();
    private final ExpiryClock clock = new ExpiryClock();

    @Test
    void nothingExpiresButByAClockThatIsTrusted() {
        clock.follow(world, node);
        assertEquals(0, clock.getAsLong());
        world.settle();
        assertEquals(NOW, clock.getAsLong());

        node.compare(-NOW, true);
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

    /** Stands still, and is trusted until others differ. */
    private static final class NodeClock implements HybridClock {
        private boolean isTrusted = true;

        @Override
        public long next() {
            return NOW << 16;
        }

        @Override
        public long millis() {
            return NOW;
        }

        @Override
        public void compare(long aheadMillis, boolean certain) {
            isTrusted = aheadMillis == 0;
        }

        @Override
        public boolean isTrusted() {
            return isTrusted;
        }

        @Override
        public void askingOthers() {}

        @Override
        public boolean isUndecided() {
            return false;
        }

        @Override
        public boolean observe(long timestamp) {
            return true;
        }
    }
}
