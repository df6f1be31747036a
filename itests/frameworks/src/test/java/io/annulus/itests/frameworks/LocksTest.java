package io.annulus.itests.frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.AnnulusException;
import io.annulus.api.UnavailableException;
import io.annulus.api.lock.FencedLock;
import io.annulus.api.lock.Leadership;
import io.annulus.api.lock.LockLostException;
import io.annulus.api.lock.Locks;
import io.annulus.testkit.Fault;
import io.annulus.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class LocksTest extends OnThreeNodes {
    private final Locks locks = new Locks(keyspace(1), "one", LEASE);
    private final Locks otherLocks = new Locks(keyspace(2), "two", LEASE);
    private final FencedLock lock = locks.get("a");
    private final FencedLock other = otherLocks.get("a");

    @Test
    void isReentrantAndRenewedUntilTheLastUnlock() throws Exception {
        lock.lock();
        long token = lock.token();
        assertTrue(locks.get("a").tryLock());
        assertFalse(other.tryLock());
        cluster.advance(LEASE.multipliedBy(3));
        lock.unlock();
        assertFalse(other.tryLock(50, TimeUnit.MILLISECONDS));
        assertEquals(token, lock.token());
        lock.unlock();
        assertTrue(other.tryLock());
        assertTrue(other.token() > token);
    }

    @Test
    void belongsToItsThread() {
        lock.lock();
        CompletableFuture.runAsync(
                        () -> {
                            assertFalse(lock.tryLock());
                            assertFalse(lock.isHeldByCurrentThread());
                            assertThrows(IllegalMonitorStateException.class, lock::token);
                            assertThrows(IllegalMonitorStateException.class, lock::unlock);
                        },
                        task -> new Thread(task).start())
                .join();
        assertTrue(lock.isHeldByCurrentThread());
    }

    @Test
    void lostLockThrowsAtEachUnlockAndCanBeTakenAgain() {
        lock.lock();
        lock.lock();
        cluster.isolate(1);
        assertFalse(other.tryLock());
        cluster.advance(LEASE.multipliedBy(2));
        assertTrue(other.tryLock());
        assertThrows(LockLostException.class, lock::token);
        assertThrows(LockLostException.class, lock::tryLock);
        assertThrows(LockLostException.class, lock::unlock);
        cluster.heal();
        cluster.awaitAllUp();
        assertThrows(LockLostException.class, lock::unlock);
        assertFalse(lock.tryLock());
        other.unlock();
        assertTrue(lock.tryLock());
    }

    @Test
    void callsWithoutMajorityFailInTimeAndNameTheCause() {
        FencedLock held = locks.get("b");
        held.lock();
        cluster.isolate(1);
        failsWithin(1_000, () -> lock.tryLock(1, TimeUnit.SECONDS));
        failsWithin(5_000, held::unlock);
        failsWithin(5_000, lock::lock);
        failsWithin(5_000, lock::tryLock);
        assertFalse(lock.isHeldByCurrentThread() || held.isHeldByCurrentThread());
    }

    @Test
    void waitingThreadSharesTheFailureOfTheFirst() {
        FutureTask<Void> second = new FutureTask<>(lock::lock, null);
        cluster.failNext(Fault.WRITE_LOST);
        cluster.after(Duration.ofMillis(100), () -> {
            Thread thread = new Thread(second);
            thread.start();
            while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
                Thread.yield();
            }
        });
        assertThrows(AnnulusException.class, lock::lock);
        assertInstanceOf(
                UnavailableException.class,
                assertThrows(ExecutionException.class, second::get).getCause());
        assertTrue(lock.tryLock());
    }

    @Test
    void undecidedAcquisitionExpires() {
        cluster.failNext(Fault.WRITE_UNACKNOWLEDGED);
        assertThrows(AnnulusException.class, lock::lock);
        assertFalse(other.tryLock());
        cluster.advance(LEASE.multipliedBy(2));
        assertTrue(other.tryLock());
    }

    @Test
    void interruptEndsOnlyTheInterruptibleCalls() {
        Thread.currentThread().interrupt();
        lock.lock();
        lock.unlock();
        assertTrue(Thread.interrupted());
        other.lock();
        cluster.after(Duration.ofMillis(100), Thread.currentThread()::interrupt);
        assertThrows(InterruptedException.class, lock::lockInterruptibly);
        cluster.advance(LEASE);
        other.unlock();
        assertTrue(lock.tryLock());
    }

    @Test
    void leaderWhoseListenerFailsDoesNotLead() {
        Leadership failing = locks.elect("role", leadership -> assertFalse(leadership.isLeader(), "planted"));
        cluster.advance(Duration.ofSeconds(1));
        assertFalse(otherLocks.get("role").tryLock());
        assertFalse(failing.isLeader());
    }

    @Test
    void onlyAClusterOfTwoWarns() {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(Locks.class.getName());
        logger.setFilter(line -> warnings.add(line.getMessage()));
        try (TestCluster two = TestCluster.start(2, KEYSPACES, 1)) {
            new Locks(keyspace(1), "one", LEASE).get("a").lock();
            assertEquals(List.of(), warnings);
            new Locks(two.keyspace("shared"), "one", LEASE).get("a").lock();
            assertEquals(1, warnings.size());
            assertTrue(warnings.get(0).contains("tolerates no failure"));
        } finally {
            logger.setFilter(null);
        }
    }

    @Test
    void refusesArgumentsOutOfRange() {
        assertThrows(IllegalArgumentException.class, () -> locks.get("x".repeat(201)));
        assertThrows(IllegalArgumentException.class, () -> new Locks(keyspace(1), "one", Duration.ofMillis(99)));
    }

    private void failsWithin(long millis, Executable call) {
        Duration start = cluster.time();
        String message = assertThrows(AnnulusException.class, call).getMessage();
        assertTrue(message.contains("majority"), message);
        // The kit's own thread may advance virtual time by one more second.
        assertTrue(cluster.time().minus(start).toMillis() <= millis + 1_000, message);
    }
}
