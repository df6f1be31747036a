package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.OverloadedException;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.Problem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a consumer does in its callbacks holds up nobody else. */
@Tag("slow")
@Timeout(120)
class BlockedCallbacksTest {

    private static final byte[] KEY = LoneNode.KEY;
    private static final int LIMIT = 128;

    @TempDir
    Path directory;

    @Test
    void callbacksMayWaitForTheStoreUpToTheLimit() throws Exception {
        try (AnnulusNode node = LoneNode.serving(LoneNode.config(directory))) {
            Keyspace space = node.keyspace("default");
            Runnable joins = () -> space.get(KEY).toCompletableFuture().join();
            Runnable waitsUnseen = () -> CompletableFuture.allOf(space.get(KEY).toCompletableFuture())
                    .join();

            for (CompletionStage<?> stage : inCallbacks(node, space, 8, joins)) {
                assertNull(LoneNode.failureOf(stage));
            }
            for (CompletionStage<?> stage : inCallbacks(node, space, LIMIT / 2, waitsUnseen)) {
                assertNull(LoneNode.failureOf(stage));
            }

            int refused = 0;
            for (CompletionStage<?> stage : inCallbacks(node, space, 3 * LIMIT, waitsUnseen)) {
                Throwable failure = LoneNode.failureOf(stage);
                if (failure != null) {
                    refused++;
                    assertInstanceOf(OverloadedException.class, failure);
                    assertTrue(
                            failure.getMessage().contains("128 callbacks of the application are blocked"),
                            failure.getMessage());
                }
            }
            assertTrue(refused > 0 && refused < 3 * LIMIT, refused + " were refused");
        }
    }

    @Test
    void callbacksThatNeverReturnAreReportedAndStopNeitherOthersNorTheClose() throws Exception {
        ReentrantLock never = new ReentrantLock();
        never.lock();
        try (AnnulusNode node = LoneNode.serving(LoneNode.config(directory))) {
            Annulus annulus = node.annulus();
            Keyspace space = node.keyspace("default");
            List<CompletionStage<ReadResult>> behind = new ArrayList<>();
            List<CompletionStage<?>> updates = new ArrayList<>();
            LoneNode.whileLoopWaits(node, () -> {
                for (int i = 0; i < 2 * LIMIT; i++) {
                    space.get(KEY).thenRun(() -> {
                        never.lock();
                        never.unlock();
                    });
                }
                behind.add(space.get(KEY));
                updates.add(space.update(
                        KEY,
                        values -> Optional.of(KEY),
                        ReadOptions.defaults().withTimeoutMillis(100),
                        WriteOptions.defaults().withTimeoutMillis(100)));
            });

            assertEquals(
                    List.of(),
                    behind.get(0)
                            .thenApply(ReadResult::values)
                            .toCompletableFuture()
                            .join());
            ExecutionException givenUp = assertThrows(
                    ExecutionException.class,
                    () -> updates.get(0).toCompletableFuture().get(10, TimeUnit.SECONDS));
            assertInstanceOf(OverloadedException.class, givenUp.getCause());
            assertInstanceOf(OverloadedException.class, LoneNode.failureOf(space.get(KEY)));
            Problem problem = annulus.diagnose().get(0);
            assertEquals(Problem.CALLBACKS, problem.kind());
            assertTrue(
                    problem.message().contains("the application")
                            && problem.message().contains("BlockedCallbacksTest"),
                    problem.message());
            assertFalse(annulus.status().serving());

            Keyspace other = annulus.keyspace("default", "reports").orElseThrow();
            assertNull(LoneNode.failureOf(other.counter(KEY).increment(1)));
            assertNull(LoneNode.failureOf(annulus.opinions(5_000)));
            assertNull(LoneNode.failureOf(node.topology().jobs()));
        } finally {
            never.unlock();
        }
    }

    private static List<CompletionStage<?>> inCallbacks(AnnulusNode node, Keyspace space, int count, Runnable callback)
            throws ReflectiveOperationException {
        List<CompletionStage<?>> stages = new ArrayList<>();
        LoneNode.whileLoopWaits(node, () -> {
            for (int i = 0; i < count; i++) {
                stages.add(space.get(KEY).thenRun(callback));
            }
        });
        return stages;
    }
}
