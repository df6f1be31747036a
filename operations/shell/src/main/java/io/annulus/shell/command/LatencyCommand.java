package io.annulus.shell.command;

import io.annulus.api.Latencies;
import io.annulus.api.OperationFigures;
import io.annulus.shell.Node;
import io.annulus.shell.Words;
import io.annulus.support.json.JsonObject;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:latency}. */
@Service
@Command(
        scope = "kv",
        name = "latency",
        description = "Lists latency percentiles and failures of the operations that"
                + " clients have run through this node since it started.")
public final class LatencyCommand extends ListAction {

    static final List<String> COLUMNS =
            List.of("Keyspace", "Operation", "Succeeded", "p50", "p99", "p99.9", "Max", "Failed");

    private static final double MICROS_OF_MILLI = 1_000;

    @Option(
            name = "--slowest",
            description =
                    "List the 20 slowest requests of the last 5 to 10 minutes instead, with what each waited for.")
    boolean slowest;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        if (slowest) {
            printList(
                    out,
                    node.loop().delays().slowest(),
                    SlowRequestRows::fields,
                    SlowRequestRows.COLUMNS,
                    SlowRequestRows::row);
            return;
        }
        List<OperationFigures> all = node.annulus().operations();
        printList(out, all, LatencyCommand::fields, COLUMNS, LatencyCommand::row);
    }

    static List<Object> row(OperationFigures figures) {
        Latencies times = figures.succeeded();
        return List.of(
                figures.keyspace(),
                Words.of(figures.operation()),
                times.count(),
                time(times, 0.5),
                time(times, 0.99),
                time(times, 0.999),
                time(times, 1),
                failures(new TreeMap<>(figures.failures())));
    }

    static String failures(Map<String, Long> byException) {
        return byException.entrySet().stream()
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .collect(Collectors.joining(", "));
    }

    static String time(Latencies times, double part) {
        return times.count() == 0
                ? ""
                : String.format(Locale.ROOT, "%.2f ms", times.percentile(part) / MICROS_OF_MILLI);
    }

    static JsonObject fields(OperationFigures figures) {
        return new JsonObject()
                .with("keyspace", figures.keyspace())
                .with("operation", Words.of(figures.operation()))
                .with("succeeded", times(figures.succeeded()))
                .with("failed", times(figures.failed()))
                .with("failures", new TreeMap<>(figures.failures()));
    }

    static JsonObject times(Latencies times) {
        return new JsonObject()
                .with("count", times.count())
                .with("totalMicros", times.totalMicros())
                .with("p50Micros", times.percentile(0.5))
                .with("p95Micros", times.percentile(0.95))
                .with("p99Micros", times.percentile(0.99))
                .with("p999Micros", times.percentile(0.999))
                .with("longestMicros", times.percentile(1));
    }
}
