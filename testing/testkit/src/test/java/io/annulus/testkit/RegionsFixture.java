package io.annulus.testkit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.DiscardedWrite;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteResult;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;

/** Two regions of different size with a keyspace of each mode, for the tests of links. */
abstract class RegionsFixture {
    static final List<KeyspaceSettings> KEYSPACES = List.of(
            KeyspaceSettings.of("carts", KeyspaceMode.CAUSAL, 3),
            KeyspaceSettings.of("latest", KeyspaceMode.LAST_WRITE_WINS, 3),
            KeyspaceSettings.ofLinearizable("agreed", 3));

    final TestRegions regions = new TestRegions(Long.getLong("annulus.seed", 1));
    final List<DiscardedWrite> discarded = new ArrayList<>();
    final TestCluster east =
            regions.add("east", 3, KEYSPACES, NodeSetup.defaults().withDiscardListener(discarded::add));
    final TestCluster west =
            regions.add("west", 4, KEYSPACES, NodeSetup.defaults().withDiscardListener(discarded::add));

    @AfterEach
    void close() {
        regions.close();
    }

    /** Adds one side of a link. */
    void add(String own, RegionLink link) {
        join(regions.service(own).add(own, link, false));
    }

    /** The only link of a region after a few seconds. */
    LinkStatus status(String region) {
        east.advance(Duration.ofSeconds(4));
        return join(regions.service(region).survey()).get(0);
    }

    static WriteResult put(TestCluster region, String keyspace, String key, String value) {
        return join(region.keyspace(keyspace).put(bytes(key), bytes(value)));
    }

    static Set<String> get(TestCluster region, String keyspace, String key) {
        return texts(join(region.keyspace(keyspace).get(bytes(key))));
    }

    static Set<String> texts(ReadResult result) {
        return result.values().stream()
                .map(value -> new String(value, StandardCharsets.UTF_8))
                .collect(Collectors.toSet());
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    static void assertFails(CompletionStage<?> stage, String text) {
        assertHas(assertThrows(CompletionException.class, () -> join(stage)).getMessage(), text);
    }

    static void assertHas(String message, String text) {
        assertTrue(message.contains(text), message);
    }
}
