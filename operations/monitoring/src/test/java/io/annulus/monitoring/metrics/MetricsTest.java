package io.annulus.monitoring.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.Problem;
import io.annulus.monitoring.FakeAnnulus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricsTest {

    private static final Path PAGE = Path.of("../../docs/monitoring.md");
    private static final Path MONITORING = Path.of("../../docs/monitoring");
    private static final Pattern LINE = Pattern.compile(
            "# (HELP|TYPE) annulus_[a-z_]+ .+|annulus_[a-z_]+(\\{[a-z_]+=\"[^\"]*\"(,[a-z_]+=\"[^\"]*\")*})? [-0-9.E]+");
    private static final Pattern NAME = Pattern.compile("annulus_[a-z_]+");

    private final FakeAnnulus node = new FakeAnnulus();

    MetricsTest() {
        node.listed = List.of(FakeAnnulus.entry(ClusterProblem.Severity.WARNING, "n2 is down.", false));
        node.diagnosed = List.of(Problem.degraded(Problem.HINTS, "for n1"), Problem.degraded(Problem.HINTS, "for n2"));
    }

    private String text() {
        return Metrics.text(FakeFigures.of(node));
    }

    private void assertLines(String... lines) {
        List<String> all = text().lines().toList();
        for (String line : lines) {
            assertTrue(all.contains(line), () -> line + " is not in\n" + String.join("\n", all));
        }
    }

    @Test
    void everyLineIsOneThatPrometheusReads() {
        text().lines()
                .forEach(line ->
                        assertTrue(LINE.matcher(line.replace("\\\"", "")).matches(), line));
    }

    @Test
    void everyMetricHasNumbers() {
        assertEquals(
                Metrics.ALL.stream().map(Metric::name).toList(),
                text().lines()
                        .filter(line -> line.startsWith("# HELP") && !line.contains("_transport_"))
                        .map(line -> line.split(" ")[2])
                        .toList());
    }

    @Test
    void timesAreHistograms() {
        assertLines(
                "# TYPE annulus_operation_seconds histogram",
                "annulus_operation_seconds_bucket{keyspace=\"carts\",operation=\"get\",le=\"6.4E-5\"} 2",
                "annulus_operation_seconds_bucket{keyspace=\"carts\",operation=\"get\",le=\"1.28E-4\"} 3",
                "annulus_operation_seconds_bucket{keyspace=\"carts\",operation=\"get\",le=\"+Inf\"} 3",
                "annulus_operation_seconds_sum{keyspace=\"carts\",operation=\"get\"} 1.1E-4",
                "annulus_operation_seconds_count{keyspace=\"carts\",operation=\"get\"} 3",
                "annulus_operations_failed_total{keyspace=\"carts\",operation=\"get\",cause=\"UnavailableException\"} 1");
    }

    @Test
    void theClusterIsAsTheNodeSeesIt() {
        node.down.add(1);
        node.isStrict = true;
        assertLines(
                "annulus_serving 1",
                "annulus_info{node_name=\"n0\",cluster_name=\"shop\",own_region=\"east\"} 1",
                "annulus_problem{kind=\"hints\",impact=\"degraded\"} 2",
                "annulus_standing{standing=\"owner\"} 1",
                "annulus_standing{standing=\"amnesiac\"} 0",
                "annulus_members{status=\"up\"} 3",
                "annulus_members{status=\"down\"} 1",
                "annulus_keys_without_quorum_ratio{keyspace=\"carts\"} 0.75",
                "annulus_hint_oldest_seconds{owner=\"n1\"} 4.5");
    }

    @Test
    void whoIsInMaintenanceIsNotCountedAsDown() {
        node.down.add(1);
        node.maintenance = Map.of(FakeAnnulus.owner(1).node(), 60_000L);
        assertLines(
                "annulus_members{status=\"up\"} 3",
                "annulus_members{status=\"down\"} 0",
                "annulus_members{status=\"maintenance\"} 1");
    }

    @Test
    void typedMapsShowWhatTheyLose() {
        assertLines(
                "annulus_map_siblings_discarded_total{keyspace=\"carts\"} 5",
                "annulus_map_computes_lost_total{keyspace=\"carts\"} 2");
    }

    @Test
    void storageAndTransport() {
        assertLines(
                "annulus_quarantined_ranges 3",
                "annulus_log_bytes_total 1099511627776",
                "annulus_table_sstables{table=\"kv\\\"carts\"} 2",
                "annulus_peer_round_trip_seconds{peer=\"127.0.0.2:7800\"} 2.5E-4",
                "annulus_waiting_bytes{kind=\"bulk\"} 50",
                "annulus_transport_sent_bytes_total 77");
    }

    @Test
    void aNodeThatHasNotStartedSaysSo() {
        assertEquals(
                """
                # HELP annulus_serving 1 if the node is serving requests, otherwise 0.
                # TYPE annulus_serving gauge
                annulus_serving 0
                """,
                Metrics.text(Figures.of(
                        Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty())));
    }

    @Test
    void thePageListsThemAll() throws IOException {
        String table = Metrics.ALL.stream()
                .map(metric -> "| `" + metric.name() + "` | " + metric.help() + " |\n")
                .collect(Collectors.joining());
        assertTrue(Files.readString(PAGE).contains(table), () -> PAGE + " does not have the table\n" + table);
    }

    @ParameterizedTest
    @ValueSource(strings = {"alerts.yml", "dashboard.json"})
    void filesForOthersAskForNothingThatIsNotWritten(String file) throws IOException {
        Set<String> written = text().lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("[{ ]")[0])
                .collect(Collectors.toSet());
        List<String> asked = NAME.matcher(Files.readString(MONITORING.resolve(file)))
                .results()
                .map(MatchResult::group)
                .toList();
        assertFalse(asked.isEmpty(), file);
        assertEquals(
                List.of(),
                asked.stream().filter(name -> !written.contains(name)).toList());
    }
}
