package io.annulus.api.lock;

import io.annulus.api.Lease;
import io.annulus.api.StoreClosedException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The lease of a lock, from the first lock call of a thread to its last unlock. */
final class Grant {
    private final String name;
    private final Lease lease;
    private final CountDownLatch unlocked = new CountDownLatch(1);

    Grant(String name, Lease lease, Duration duration) {
        this.name = name;
        this.lease = lease;
        Thread holder = Thread.currentThread();
        lease.keepAlive();
        lease.lost().thenRun(() -> {
            if (Thread.currentThread() != holder) {
                delayHandOver(duration);
            }
        });
    }

    boolean isValid() {
        return lease.isValid();
    }

    /** @throws LockLostException if the lease has ended */
    long token() {
        if (!lease.isValid()) {
            throw new LockLostException(name, lease.token());
        }
        return lease.token();
    }

    /** A lost lease is released too, because its claim may still be stored, but nobody waits for that. */
    void release(int timeoutMillis) {
        boolean wasValid = lease.isValid();
        CompletionStage<Boolean> released = lease.release();
        unlocked.countDown();
        if (!wasValid || !Answers.ofRelease(name, released, timeoutMillis)) {
            throw new LockLostException(name, lease.token());
        }
    }

    /** A draining node releases the lease when this returns, while the holder may still be at work. Only then can a lost lease be renewed. */
    private void delayHandOver(Duration duration) {
        try {
            boolean isUnlocked = false;
            while (!isUnlocked
                    && lease.renew()
                            .toCompletableFuture()
                            .exceptionally(Grant::mayBeDraining)
                            .join()) {
                isUnlocked = unlocked.await(duration.toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Only a lease that is still held asks its owners, and so can fail for lack of a majority. */
    private static boolean mayBeDraining(Throwable failure) {
        return !(failure instanceof StoreClosedException);
    }
}
