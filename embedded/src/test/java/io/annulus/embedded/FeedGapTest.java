package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.admin.Problem;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.feed.Subscription;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FeedGapTest {
    @Test
    void aFeedThatEndsAtAGapIsAProblemUntilItIsClosed() throws Exception {
        try (AnnulusNode node = AnnulusConfig.in(Path.of("unused"))
                .with("in.memory", "true")
                .with("annulus.keyspace-orders", "feed", "true")
                .start()) {
            node.awaitServing(60);
            Keyspace orders = node.keyspace("orders");
            CompletableFuture<byte[]> changed = new CompletableFuture<>();
            Subscription feed =
                    orders.follow(await(orders.changes(FeedCursor.now())).next(), (key, now) -> changed.complete(key));
            await(orders.put(new byte[] {1}, new byte[] {2}));
            await(changed);

            await(node.annulus().truncate("orders"));

            String reason = assertThrows(ExecutionException.class, () -> await(feed.ended()))
                    .getCause()
                    .getMessage();
            assertTrue(reason.contains("has ended at a gap"), reason);
            assertEquals(List.of(reason), problemsOfFeeds(node));
            feed.close();
            assertEquals(List.of(), problemsOfFeeds(node));
        }
    }

    private static List<String> problemsOfFeeds(AnnulusNode node) {
        return node.annulus().diagnose().stream()
                .filter(problem -> problem.kind().equals("subscriptions"))
                .map(Problem::message)
                .toList();
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
