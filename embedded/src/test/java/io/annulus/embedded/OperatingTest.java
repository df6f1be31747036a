package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.storage.Snapshot;
import io.annulus.api.watch.NodeWatch.Question;
import io.annulus.embedded.NodeSnapshots.RestoreOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Metrics, health and snapshots through the API. */
@Timeout(120)
class OperatingTest {

    @Test
    void theBackgroundBudgetIsAMetricWhileThereAreClients(@TempDir Path directory) throws IOException {
        try (AnnulusNode node = LoneNode.serving(LoneNode.config(directory))) {
            // The limit ends a second after the last request, which one attempt may miss on a busy machine.
            assertTrue(IntStream.range(0, 20).anyMatch(attempt -> {
                increment(node);
                return node.monitor().metrics().contains("\nannulus_background_budget_bytes_per_second 4194304\n");
            }));
        }
    }

    @Test
    void aNodeIsMonitoredAndRestored(@TempDir Path directory) throws IOException {
        AnnulusConfig config = LoneNode.config(directory).with("cluster.name", "shop");
        NodeMonitor monitor;
        NodeSnapshots snapshots;
        try (AnnulusNode node = LoneNode.serving(config)) {
            monitor = node.monitor();
            snapshots = node.snapshots();
            increment(node);
            String text = monitor.metrics();
            for (String line : List.of(
                    "annulus_serving 1",
                    "annulus_info{node_name=\"lone\",cluster_name=\"shop\",own_region=\"\"} 1",
                    "annulus_disk_usable_bytes ",
                    "annulus_transport_sent_bytes_total ")) {
                assertTrue(text.contains("\n" + line), line + " is not in " + text);
            }
            assertEquals(List.of(), monitor.objections(Question.READY));

            snapshots.create("monday");
            increment(node);
            assertThrows(IllegalArgumentException.class, () -> snapshots.create("monday"));
            assertThrows(IllegalArgumentException.class, () -> snapshots.create("no name"));
            assertThrows(IllegalArgumentException.class, () -> snapshots.restore("sunday"));
            snapshots.create("tuesday");
            assertEquals(Optional.empty(), snapshots.restore("tuesday", RestoreOption.DISCARD));
            assertThrows(IllegalStateException.class, () -> snapshots.delete("tuesday"));
            snapshots.cancelRestore();
            snapshots.delete("tuesday");
            snapshots.restore("monday", RestoreOption.ALL_NODES);

            node.annulus().drain(30_000).toCompletableFuture().join();
            assertTrue(monitor.objections(Question.READY).get(0).contains("drained"));
            assertEquals(List.of(), monitor.objections(Question.LIVE));
        }
        assertTrue(monitor.metrics().endsWith("\nannulus_serving 0\n"));
        assertEquals(List.of("the node is closed"), monitor.objections(Question.READY));
        assertThrows(IllegalStateException.class, () -> snapshots.create("late"));

        try (AnnulusNode node = LoneNode.serving(config)) {
            assertEquals(
                    1,
                    node.keyspace("default")
                            .counter(LoneNode.KEY)
                            .get()
                            .toCompletableFuture()
                            .join());
            assertEquals(
                    List.of("before-monday-1", "monday"),
                    node.snapshots().list().stream().map(Snapshot::name).toList());
        }
    }

    @Test
    void undoingARestoreBringsBackTheWritesSinceItWasScheduled(@TempDir Path directory) throws IOException {
        AnnulusConfig config = LoneNode.config(directory);
        String saved;
        try (AnnulusNode node = LoneNode.serving(config)) {
            node.snapshots().create("monday");
            saved = node.snapshots()
                    .restore("monday", RestoreOption.ALL_NODES)
                    .orElseThrow()
                    .name();
            increment(node);
        }
        try (AnnulusNode node = LoneNode.serving(config)) {
            node.snapshots().restore(saved, RestoreOption.ALL_NODES);
        }
        try (AnnulusNode node = LoneNode.serving(config)) {
            assertEquals(
                    1,
                    node.keyspace("default")
                            .counter(LoneNode.KEY)
                            .get()
                            .toCompletableFuture()
                            .join());
        }
    }

    private static void increment(AnnulusNode node) {
        node.keyspace("default")
                .counter(LoneNode.KEY)
                .increment(1)
                .toCompletableFuture()
                .join();
    }
}
