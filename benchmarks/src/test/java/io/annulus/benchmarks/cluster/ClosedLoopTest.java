package io.annulus.benchmarks.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.benchmarks.harness.Result;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClosedLoopTest {

    private static final int REPLIES = 20_000;

    private final Dataset dataset = new Dataset(10, 100);
    private final CountDownLatch replies = new CountDownLatch(REPLIES);
    private final Window window = new Window();

    /** Replies on the caller's thread, always with the value of key 0. */
    private final class SynchronousStore implements Store {

        private final byte[] value = dataset.newValue(0, new SplittableRandom(1));

        @Override
        public void put(byte[] key, byte[] written, Callback callback) {
            throw new AssertionError("The workload only reads.");
        }

        @Override
        public void get(byte[] key, Callback callback) {
            callback.onDone(value, null);
            replies.countDown();
        }
    }

    @Test
    void synchronousRepliesAreCheckedAndDoNotGrowTheStack() throws InterruptedException {
        Load load = new Workload(new SynchronousStore(), dataset, random -> 1, 1).repeat(2, () -> window);

        boolean isComplete = replies.await(60, TimeUnit.SECONDS);
        int unanswered = load.stop();

        Result result = new Result();
        window.report(result);
        assertTrue(isComplete);
        assertEquals(0, unanswered);
        assertEquals(window.replies(), result.number("wrong"));
    }
}
