package io.annulus.runtime.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.runtime.PackageOpener;
import io.annulus.runtime.RuntimeConfig;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SystemRuntimeTest {

    /** A callback that closed its own executor in an earlier test may still be ending. */
    private final Set<Thread> earlier = Thread.getAllStackTraces().keySet();

    private List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.isAlive() && !earlier.contains(thread))
                .map(Thread::getName)
                .filter(name -> name.startsWith("kv-"))
                .sorted()
                .toList();
    }

    @Test
    void stagesCompleteOnThreadsOfTheirOwnAndNoThreadIsLeft()
            throws ExecutionException, InterruptedException, TimeoutException {
        SystemRuntime runtime = SystemRuntime.start(new RuntimeConfig(16, 1, 0, false, true));
        CompletableFuture<String> name = new CompletableFuture<>();
        runtime.callbacks().execute(() -> {
            throw new IllegalStateException("callback of a test");
        });
        runtime.loop()
                .execute(() -> runtime.callbacks()
                        .execute(() -> name.complete(Thread.currentThread().getName())));

        assertEquals("kv-callback-1", name.get(30, TimeUnit.SECONDS));
        assertEquals(List.of("kv-callback-1", "kv-loop", "kv-network", "kv-watchdog"), threads());

        runtime.close();
        runtime.close();
        assertEquals(List.of(), threads());
        assertThrows(RejectedExecutionException.class, () -> runtime.callbacks().execute(() -> {}));
    }

    @Test
    void callbacksThatWaitRunBeforeTheEnd() {
        SystemRuntime runtime = SystemRuntime.start(new RuntimeConfig(16, 1, 0, false, true));
        CountDownLatch ran = new CountDownLatch(1_000);
        for (int i = 0; i < 1_000; i++) {
            runtime.callbacks().execute(ran::countDown);
        }
        runtime.close();

        assertEquals(0, ran.getCount());
    }

    @Test
    void randomnessDiffersFromStartToStart() {
        try (SystemRuntime one = SystemRuntime.start(RuntimeConfig.standard());
                SystemRuntime other = SystemRuntime.start(RuntimeConfig.standard())) {
            assertTrue(one.random().nextLong() != other.random().nextLong());
            assertTrue(one.clock().next() > 0);
        }
    }

    // The build opens java.lang to tests, as Karaf does to bundles.
    @Test
    void packagesOfThisJvmCanBeOpened() {
        new PackageOpener(new RunningJvm()).open();

        assertTrue(Object.class.getModule().isOpen("sun.nio.ch", SystemRuntimeTest.class.getModule()));
        assertTrue(new PackageOpener(new RunningJvm()).open().description().startsWith("opened by flags"));
    }

    @Test
    void randomNumbersCoverTheirBound() {
        SystemRandom random = new SystemRandom();
        assertEquals(
                List.of(0, 1, 2),
                Stream.generate(() -> random.nextInt(3))
                        .limit(1_000)
                        .distinct()
                        .sorted()
                        .toList());
        assertThrows(IllegalArgumentException.class, () -> random.nextInt(0));
    }
}
