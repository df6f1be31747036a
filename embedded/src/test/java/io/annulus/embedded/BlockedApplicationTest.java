package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Candidacy;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Lease;
import io.annulus.api.Singleton;
import io.annulus.api.WriteResult;
import io.annulus.spi.runtime.EventLoop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Leases and watches on a real node whose application blocks. {@code -Dannulus.watch.millis=1000} also limits the delay of a watch. */
@Tag("slow")
class BlockedApplicationTest {
    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final int LISTENERS = 1_000;

    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    private AnnulusNode node;
    private Keyspace keyspace;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        node = LoneNode.serving(LoneNode.config(directory).withKeyspaces(KeyspaceSettings.ofLinearizable("jobs", 1)));
        keyspace = node.keyspace("jobs");
    }

    @AfterEach
    void stop() {
        release.complete(null);
        node.close();
    }

    @Test
    void blockedListenersCallbacksAndStartsCostNoLeaseAndDelayNoWatch() throws Exception {
        Lease lease = keyspace.leases()
                .acquire("job", "me", LEASE, LEASE)
                .toCompletableFuture()
                .join()
                .orElseThrow();
        lease.keepAlive();
        startSlowSingleton(LEASE);
        CountDownLatch blocked = new CountDownLatch(LISTENERS);
        for (int i = 0; i < LISTENERS; i++) {
            keyspace.watch(("blocked" + i).getBytes(StandardCharsets.UTF_8), (key, now) -> {
                blocked.countDown();
                release.join();
            });
        }
        assertTrue(blocked.await(30, TimeUnit.SECONDS), blocked::toString);

        keyspace.watch(LoneNode.KEY, (key, now) -> calls.add(now.values().size() + " values"));
        long limitMillis = Long.getLong("annulus.watch.millis", 60_000);
        assertEquals("0 values", calls.poll(limitMillis, TimeUnit.MILLISECONDS));
        CompletionStage<WriteResult> put = keyspace.put(LoneNode.KEY, LoneNode.KEY);
        assertEquals("1 values", calls.poll(limitMillis, TimeUnit.MILLISECONDS));

        for (int i = 0; i < 200; i++) {
            put.thenRunAsync(release::join);
        }
        assertNull(calls.poll(LEASE.toMillis() + 500, TimeUnit.MILLISECONDS));
        assertTrue(lease.isValid());
    }

    @Test
    void aSingletonIsStoppedAtItsExpiryAlthoughItsStartAndTheLoopAreBlocked() throws Exception {
        startSlowSingleton(Duration.ofSeconds(1));
        EventLoop loop = LoneNode.loopOf(node);

        loop.execute(release::join);

        assertEquals("stop", calls.poll(30, TimeUnit.SECONDS));
        assertEquals(Optional.empty(), loop.fault());
        release.complete(null);
        assertEquals("stop", calls.poll(30, TimeUnit.SECONDS));
    }

    @Test
    @Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aWithdrawalStopsASingletonThatWorksInItsStartAndReleasesItsLeaseAfterThat() throws Exception {
        CompletionStage<Boolean> released = startSlowSingleton(LEASE).withdraw();

        assertEquals("stop", calls.poll(30, TimeUnit.SECONDS));
        assertEquals(1, keyspace.leases().list().toCompletableFuture().join().size());
        release.complete(null);
        assertTrue(released.toCompletableFuture().get(30, TimeUnit.SECONDS));
        assertEquals(List.of("stop"), List.copyOf(calls));
    }

    @Test
    void aDrainRenewsALeaseWhileItsHolderEndsItsWork() throws Exception {
        Duration duration = Duration.ofSeconds(2);
        Lease lease = keyspace.leases()
                .acquire("job", "me", duration, LEASE)
                .toCompletableFuture()
                .join()
                .orElseThrow();
        lease.keepAlive();
        lease.lost().thenRun(() -> {
            calls.add("lost");
            release.join();
        });

        node.annulus().drain(30_000);

        assertEquals("lost", calls.poll(30, TimeUnit.SECONDS));
        assertFalse(lease.isValid());
        assertNull(calls.poll(duration.toMillis(), TimeUnit.MILLISECONDS));
        assertTrue(lease.renew().toCompletableFuture().join());
    }

    private Candidacy startSlowSingleton(Duration duration) throws InterruptedException {
        Candidacy candidacy = keyspace.leases().run("report", "me", duration, new Singleton() {
            @Override
            public void start(long token) {
                calls.add("start");
                release.join();
            }

            @Override
            public void stop() {
                calls.add("stop");
            }
        });
        assertEquals("start", calls.poll(60, TimeUnit.SECONDS));
        return candidacy;
    }
}
