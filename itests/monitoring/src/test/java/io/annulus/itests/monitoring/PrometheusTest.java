package io.annulus.itests.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.annulus.rig.process.JavaCommand;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import io.annulus.rig.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The logs and data stay in the build directory. */
class PrometheusTest {
    private static final Path SHIPPED =
            Path.of("../../docs/monitoring").toAbsolutePath().normalize();
    private static final Pattern METRIC = Pattern.compile("annulus_[a-z_]+");

    /** Pending or firing. Latency and free space depend on the machine. */
    private static final String ACTIVE = "ALERTS{alertname!~'AnnulusSlow|AnnulusDiskFull'}";

    @Test
    void alertsAndPanelsFollowTheCluster() throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "run");
        try (LocalCluster east = LocalCluster.in(directory.resolve("east"), 3);
                LocalCluster west = LocalCluster.in(directory.resolve("west"), 3)) {
            east.set("annulus.backup/path", Files.createDirectories(directory.resolve("backups")))
                    .set("annulus.backup/every", "15s")
                    .set("annulus.backup/max.age", 60)
                    .set("annulus.backup/slices", 2);
            int eastGateway = spawn(east, "east");
            int westGateway = spawn(west, "west");
            east.node(0).ask("credentials");
            east.node(0).ask("link east west", westGateway);
            west.node(0).ask("link west east", eastGateway);
            east.node(0).ask("singleton report");
            east.node(1).ask("singleton report");
            east.node(0).ask("work");
            west.node(0).ask("work");
            List<String> targets = List.of((east.seeds() + "," + west.seeds()).split(","));
            try (Prometheus prometheus = new Prometheus(
                    directory, Ports.HOST + ":" + Ports.free(), SHIPPED.resolve("alerts.yml"), targets)) {
                prometheus.awaitReady();
                assertQuiet(prometheus);

                east.node(2).kill();
                west.nodes().forEach(LocalNode::kill);
                Files.move(directory.resolve("backups"), directory.resolve("unmounted"));
                east.node(0).ask("singleton broken");
                east.node(1).ask("singleton broken");
                assertFaultsShow(prometheus);
                assertEveryQueryWorks(prometheus);
                String events = east.node(0).process().output();
                assertEquals(
                        List.of("problem/found"),
                        events.lines()
                                .filter(line -> line.matches("problem/\\w+ regions .*"))
                                .map(line -> line.split(" ")[0])
                                .toList(),
                        events);

                east.node(0).kill();
                east.node(1).kill();
                prometheus.await("ALERTS{alertname='AnnulusAllNodesDown',alertstate='firing'}");
                System.out.println("Firing with all nodes dead: "
                        + prometheus.query("ALERTS{alertstate='firing'}").findValuesAsText("alertname"));
            }
        }
    }

    /** Returns the gateway port of the first node. */
    private static int spawn(LocalCluster region, String name) throws IOException, InterruptedException {
        region.nodes().forEach(node -> node.set("annulus.node/name", name + node.port())
                .set("gateway.port", Ports.free()));
        int gateway = Ports.free();
        region.node(0).set("gateway.port", gateway);
        region.withProgram(MonitoredNode.class, JavaCommand.SMALL)
                .withKeyspace("default", "causal")
                .withKeyspace("locks", "linearizable")
                .set("credentials.directory", region.directory().resolveSibling("keys"))
                .spawn();
        return gateway;
    }

    private static void assertQuiet(Prometheus prometheus) throws IOException, InterruptedException {
        prometheus.await("sum(annulus_region_state{state='up'}) == 6");
        prometheus.await("sum(annulus_singletons_running) == 1 and sum(annulus_leases_held) >= 1");
        prometheus.await("resets(annulus_backup_age_seconds[5m]) > 0");
        prometheus.await("min(sum_over_time(up[5m])) >= 10");
        // Nodes adopt the epoch of each backup one after the other, so a scrape can make AnnulusRingsDiffer pending for
        // a moment.
        prometheus.await(
                "absent_over_time(" + ACTIVE + "[6s]) and on () max(annulus_ring_epoch) > min(annulus_ring_epoch)");
        assertEquals(
                "[]",
                prometheus
                        .query("count_over_time(ALERTS{alertstate='firing'}[10m])")
                        .toString());
    }

    private static void assertFaultsShow(Prometheus prometheus) throws IOException, InterruptedException {
        for (String alert : List.of(
                "MemberDown",
                "ScrapeFailing",
                "Problems",
                "SingletonMissing",
                "BackupFailed",
                "BackupOverdue",
                "RegionLinkHeldUp",
                "RegionLag")) {
            prometheus.await("ALERTS{alertname='Annulus" + alert + "'}");
        }
        prometheus.await("count_over_time(annulus_problem{kind='regions'}[5m]) >= 4");
        assertEquals(
                List.of("west"),
                prometheus
                        .query("ALERTS{alertname='AnnulusRingDown',alertstate='firing'}")
                        .findValuesAsText("own_region"));
        assertEquals(
                "[]",
                prometheus.query("ALERTS{alertname='AnnulusAllNodesDown'}").toString());
        assertEquals(2, prometheus.query("annulus_singletons_missing == 1").size());
    }

    private static void assertEveryQueryWorks(Prometheus prometheus) throws IOException, InterruptedException {
        JsonNode rules = prometheus.rules();
        String ruleFile = Files.readString(SHIPPED.resolve("alerts.yml"));
        assertEquals(ruleFile.lines().filter(line -> line.contains("- alert:")).count(), rules.size());
        for (JsonNode rule : rules) {
            assertEquals("ok", rule.get("health").asText(), rule.toString());
            assertFalse(rule.toString().contains("error expanding template"), rule.toString());
        }
        assertEquals(
                "[]",
                prometheus
                        .query("annulus_serving unless on (instance) annulus_info")
                        .toString());
        String dashboard = Files.readString(SHIPPED.resolve("dashboard.json"));
        List<String> queries = new ObjectMapper().readTree(dashboard).findValuesAsText("expr");
        List<String> metrics = METRIC.matcher(ruleFile + dashboard)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
        assertFalse(queries.isEmpty());
        List<String> empty = new ArrayList<>();
        for (String query : Stream.concat(queries.stream(), metrics.stream()).toList()) {
            if (prometheus
                    .query(query.replace("$instance", ".*").replace("$__rate_interval", "1m"))
                    .isEmpty()) {
                empty.add(query);
            }
        }
        assertEquals(List.of(), empty, "queries without data");
        System.out.println(rules.size() + " rules evaluate; " + queries.size() + " dashboard queries and "
                + metrics.size() + " metrics have data.");
    }
}
