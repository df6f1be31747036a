package io.annulus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.replication.node.client.StoreStage;
import io.annulus.spi.health.Callbacks;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The hand-over of a result to a thread in {@code join}. */
@Timeout(60)
class StoreStageTest {

    private final BlockingQueue<Runnable> callbacks = new LinkedBlockingQueue<>();
    private final StoreStage<String> stage = new StoreStage<>(callbacks::add);

    @Test
    void aWaitingThreadNeedsNoCallbackThread() {
        CompletableFuture<Integer> joined =
                waitingIn(() -> stage.thenApply(String::length).join());

        stage.deliverToWaiter("tea");

        assertEquals(3, joined.join());
        assertTrue(callbacks.isEmpty());
    }

    @Test
    void itRunsNoCallbackThatAnotherHasChainedMeanwhile() throws InterruptedException {
        CompletableFuture<String> joined = waitingIn(stage::join);
        CompletableFuture<Integer> chained = stage.thenApply(String::length);

        stage.deliverToWaiter("tea");

        Runnable delivery = callbacks.take();
        assertFalse(chained.isDone());
        delivery.run();
        assertEquals("tea", joined.join());
    }

    @Test
    void itRunsNoCallbackOfACombinedStage() throws InterruptedException {
        CompletableFuture<Void> all = CompletableFuture.allOf(stage);
        CompletableFuture<String> joined = waitingIn(stage::join);

        stage.deliverToWaiter("tea");

        Runnable delivery = callbacks.take();
        assertFalse(all.isDone());
        delivery.run();
        assertEquals("tea", joined.join());
    }

    /** Thousands of threads that each look ten times a second take the event loop's core. */
    @Test
    void manyWaitingThreadsLookAtTheirCallbacksLessOften() {
        AtomicInteger looks = new AtomicInteger();
        StoreStage<String> late = new StoreStage<>(new Callbacks() {
            @Override
            public void execute(Runnable task) {
                callbacks.add(task);
            }

            @Override
            public boolean isStarved() {
                looks.incrementAndGet();
                return false;
            }
        });
        late.deliver("tea");

        ExecutorService threads = Executors.newCachedThreadPool();
        Runnable waits = () -> assertThrows(TimeoutException.class, () -> late.get(1_500, TimeUnit.MILLISECONDS));

        Stream.generate(() -> CompletableFuture.runAsync(waits, threads))
                .limit(500)
                .toList()
                .forEach(CompletableFuture::join);
        threads.shutdown();

        assertTrue(looks.get() < 4 * 500, looks + " looks");
    }

    @Test
    void itRunsNoMergeFunction() {
        CompletableFuture<Integer> joined = waitingIn(stage.mapped(String::length)::join);

        stage.deliverToWaiter("tea");

        callbacks.remove().run();
        assertEquals(3, joined.join());
    }

    @Test
    void aResultThatRacesWithItsWaitersIsDeliveredOnce() {
        ExecutorService threads = Executors.newCachedThreadPool();
        AtomicInteger completions = new AtomicInteger();
        try {
            for (int i = 0; i < 5_000; i++) {
                StoreStage<Integer> raced = new StoreStage<>(threads::execute);
                CompletableFuture<Integer> counted = raced.thenApply(any -> completions.incrementAndGet());
                boolean interrupts = i % 3 == 0;
                CompletableFuture<Integer> other = CompletableFuture.supplyAsync(counted::join, threads);
                threads.execute(() -> raced.deliverToWaiter(0));
                if (interrupts) {
                    Thread.currentThread().interrupt();
                }

                assertEquals(i + 1, counted.join());
                assertEquals(interrupts, Thread.interrupted());
                assertEquals(i + 1, other.join());
            }
        } finally {
            threads.shutdown();
        }
    }

    private static <T> CompletableFuture<T> waitingIn(Supplier<T> join) {
        Executor parked = task -> {
            Thread thread = new Thread(task);
            thread.start();
            while (thread.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
        };
        return CompletableFuture.supplyAsync(join, parked);
    }
}
