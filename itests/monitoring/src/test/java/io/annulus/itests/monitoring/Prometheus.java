package io.annulus.itests.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A Prometheus process that scrapes and evaluates every two seconds. */
final class Prometheus implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final HttpClient http = HttpClient.newHttpClient();
    private final ObjectMapper json = new ObjectMapper();
    private final String address;
    private final ChildProcess process;

    Prometheus(Path directory, String address, Path rules, List<String> targets) throws IOException {
        this.address = address;
        Path config = directory.resolve("prometheus.yml");
        json.writeValue(
                config.toFile(),
                Map.of(
                        "global",
                        Map.of("scrape_interval", "2s", "evaluation_interval", "2s"),
                        "rule_files",
                        List.of(rules.toString()),
                        "scrape_configs",
                        List.of(Map.of(
                                "job_name",
                                "store",
                                "metrics_path",
                                "/annulus/metrics",
                                "static_configs",
                                List.of(Map.of("targets", targets))))));
        process = ChildProcess.start(
                List.of(
                        System.getProperty("annulus.prometheus", "prometheus"),
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + directory.resolve("series"),
                        "--web.listen-address=" + address),
                directory.resolve("prometheus.log"));
    }

    void awaitReady() throws IOException, InterruptedException {
        process.awaitOutput("ready to receive web requests");
    }

    /** The series of an instant query. */
    JsonNode query(String expression) throws IOException, InterruptedException {
        return get("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .get("result");
    }

    /** Waits until a query has a result. */
    void await(String expression) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (query(expression).isEmpty()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(
                        "No result for " + expression + ". Alerts and problems: " + query("ALERTS or annulus_problem"));
            }
            Await.millis(500);
        }
    }

    JsonNode rules() throws IOException, InterruptedException {
        return get("rules").at("/groups/0/rules");
    }

    private JsonNode get(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create("http://" + address + "/api/v1/" + path))
                        .timeout(PATIENCE)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), path + ": " + response.body());
        return json.readTree(response.body()).get("data");
    }

    @Override
    public void close() {
        process.kill();
    }
}
