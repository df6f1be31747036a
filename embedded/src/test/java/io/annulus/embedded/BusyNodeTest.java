package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.OverloadedException;
import io.annulus.api.WriteOptions;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Blocking calls on a node whose memory for requests is full. */
@Tag("slow")
@Timeout(120)
class BusyNodeTest {

    private static final byte[] LARGE = new byte[1_000_000];

    @Test
    void aBlockingCallWaitsForRoomWithinItsTimeout(@TempDir Path directory) throws Exception {
        try (AnnulusNode node = LoneNode.serving(LoneNode.config(directory).with("max.in.flight.bytes", "8MiB"))) {
            TypedMap<String, byte[]> map = TypedMap.of(
                            node.keyspace("default"), Codecs.STRING, Codecs.BYTES, Siblings.error())
                    .with(WriteOptions.defaults().withTimeoutMillis(60_000));
            Semaphore gate = new Semaphore(0);
            Semaphore called = new Semaphore(0);
            CompletionStage<?> first = map.async().compute("key", before -> {
                called.release();
                gate.acquireUninterruptibly();
                gate.release();
                return Optional.of(new byte[1]);
            });
            called.acquire();
            CompletionStage<?> behind;
            do {
                behind = map.async().put("key", LARGE);
            } while (!behind.toCompletableFuture().isDone());
            assertInstanceOf(OverloadedException.class, LoneNode.failureOf(behind));

            TypedMap<String, byte[]> hasty = map.with(WriteOptions.defaults().withTimeoutMillis(100));
            assertInstanceOf(
                    OverloadedException.class,
                    LoneNode.failureOf(CompletableFuture.runAsync(() -> hasty.put("hasty", LARGE))));

            long refused = node.annulus().status().load().refused();
            CompletableFuture<Void> patient = CompletableFuture.runAsync(() -> map.put("patient", LARGE));
            while (node.annulus().status().load().refused() == refused) {
                Thread.onSpinWait();
            }
            gate.release();

            List.of(first, patient).forEach(call -> call.toCompletableFuture().join());
            assertEquals(LARGE.length, map.get("patient").orElseThrow().length);
            assertTrue(map.get("hasty").isEmpty());
        }
    }
}
