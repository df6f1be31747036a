package io.annulus.jcache;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs a cache's asynchronous listeners and loads in order, on a thread that exists only while there is work. When its queue is full, callers wait. */
final class Background implements Executor {
    private static final int MOST_QUEUED = 10_000;

    private final Semaphore places = new Semaphore(MOST_QUEUED);
    private final ThreadLocal<Boolean> isOwnThread = ThreadLocal.withInitial(() -> false);
    private final ThreadPoolExecutor thread;

    Background(String cache, ClassLoader loader) {
        thread = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MOST_QUEUED), task -> {
            Thread created = new Thread(
                    null,
                    () -> {
                        isOwnThread.set(true);
                        task.run();
                    },
                    "kv-jcache-" + cache,
                    0,
                    false);
            created.setDaemon(true);
            created.setContextClassLoader(loader);
            return created;
        });
        thread.allowCoreThreadTimeOut(true);
    }

    /** The thread cannot wait for itself, so it runs a task of its own at once if the queue is full. */
    @Override
    public void execute(Runnable task) {
        if (!places.tryAcquire()) {
            if (isOwnThread.get()) {
                task.run();
                return;
            }
            places.acquireUninterruptibly();
        }
        thread.execute(() -> {
            places.release();
            task.run();
        });
    }
}
