package io.annulus.runtime.system;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ThreadsTest {
    @Test
    void aThreadHasTheBundlesClassLoaderOnlyWhileItRuns() throws InterruptedException {
        AtomicReference<ClassLoader> used = new AtomicReference<>();
        Thread thread =
                Threads.daemon("test", () -> used.set(Thread.currentThread().getContextClassLoader()));

        thread.start();
        thread.join();

        assertSame(Threads.class.getClassLoader(), used.get());
        assertNull(thread.getContextClassLoader());
    }
}
