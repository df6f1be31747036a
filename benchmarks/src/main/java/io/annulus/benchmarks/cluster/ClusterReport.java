package io.annulus.benchmarks.cluster;

import io.annulus.benchmarks.harness.Result;
import io.annulus.benchmarks.harness.Results;
import io.annulus.benchmarks.harness.TextTable;
import io.annulus.rig.options.Options;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Formats the results of a cluster benchmark as tables. Each number is the median of a step's windows, unless it is a count. */
final class ClusterReport {

    private static final String RATE = "ops_per_s";
    private static final String CPU = "cpu_us_per_op";
    private static final String P99 = "all_p99_us";

    private final Results results;
    private final List<Contender> peers;

    ClusterReport(Results results) {
        this.results = results;
        List<String> measured = part(ClusterOptions.Part.RATES).labels("store");
        peers = Stream.of(Contender.HAZELCAST, Contender.CASSANDRA, Contender.IGNITE)
                .filter(peer -> measured.contains(Options.label(peer)))
                .toList();
    }

    String render() {
        return summary()
                + kills()
                + steps(ClusterOptions.Part.RATES, "All steps")
                + steps(ClusterOptions.Part.SCALING, "Scaling")
                + phases(ClusterOptions.Part.BUSY, "A busy day")
                + phases(ClusterOptions.Part.JOBS, "Jobs without load")
                + phases(ClusterOptions.Part.LOCKS, "Locks")
                + failures();
    }

    private String summary() {
        List<String> headings = new ArrayList<>(List.of("Measurement", "Annulus", "Ratio"));
        peers.forEach(
                peer -> headings.add(peer.name().charAt(0) + Options.label(peer).substring(1)));
        TextTable table = new TextTable(headings);
        compare(table, "Plain puts, synced, ops/s", Contender.ANNULUS, Step.WRITES, RATE);
        compare(table, "Plain gets, ops/s", Contender.ANNULUS, Step.READS, RATE);
        compare(table, "50/50 mix, ops/s", Contender.ANNULUS, Step.MIX, RATE);
        compare(table, "Last-write-wins: writes, ops/s", Contender.ANNULUS_LWW, Step.WRITES, RATE);
        compare(table, "Last-write-wins: quorum reads, ops/s", Contender.ANNULUS_LWW, Step.READS, RATE);
        compare(table, "Last-write-wins: 50/50 mix, ops/s", Contender.ANNULUS_LWW, Step.MIX, RATE);
        compare(table, "Reads at R = 1, ops/s", Contender.ANNULUS_ONE, Step.READS, RATE);
        double updates = median(Contender.ANNULUS_CAUSAL, Step.WRITES, RATE);
        addWithoutPeers(table, "update(), ops/s", updates, updates / median(Contender.ANNULUS, Step.WRITES, RATE));
        double sets = median(Contender.ANNULUS_CAS, Step.UNCONTENDED, RATE);
        addWithoutPeers(
                table, "Compare-and-set, ops/s", sets, sets / median(Contender.ANNULUS, Step.UNCONTENDED, RATE));
        double transactions = median(Contender.CASSANDRA_LWT, Step.UNCONTENDED, RATE);
        if (Double.isFinite(transactions)) {
            addWithoutPeers(table, "The same, to Cassandra's lightweight transactions", sets, sets / transactions);
        }
        double puts = median(Contender.ANNULUS_LINEARIZABLE, Step.WRITES, RATE);
        addWithoutPeers(
                table, "Linearizable writes, to etcd's, ops/s", puts, puts / median(Contender.ETCD, Step.WRITES, RATE));
        compare(table, "At 1,000 ops/s: CPU, us/op", Contender.ANNULUS, Step.MIX_1000, CPU);
        compare(table, "At 1,000 ops/s: read p99, us", Contender.ANNULUS, Step.MIX_1000, "read_p99_us");
        compare(table, "At 1,000 ops/s: write p99, us", Contender.ANNULUS, Step.MIX_1000, "write_p99_us");
        addWithoutPeers(
                table,
                "Idle Karaf node, % of one core",
                part(ClusterOptions.Part.IDLE).median("percent_of_core"),
                Double.NaN);
        addWithoutPeers(
                table,
                "Of that, the JIT compilers",
                part(ClusterOptions.Part.IDLE).median("jit_percent_of_core"),
                Double.NaN);
        return table.render(
                "Summary. The ratio is Annulus to Hazelcast, or for its other kinds of writes, to its plain puts.");
    }

    private void compare(TextTable table, String title, Contender annulus, Step step, String field) {
        double own = median(annulus, step, field);
        double[] others =
                peers.stream().mapToDouble(peer -> median(peer, step, field)).toArray();
        add(table, title, own, own / median(Contender.HAZELCAST, step, field), others);
    }

    private void addWithoutPeers(TextTable table, String title, double own, double ratio) {
        add(
                table,
                title,
                own,
                ratio,
                peers.stream().mapToDouble(peer -> Double.NaN).toArray());
    }

    private static void add(TextTable table, String title, double own, double ratio, double[] others) {
        double[] row = DoubleStream.concat(DoubleStream.of(own, ratio), Arrays.stream(others))
                .toArray();
        if (Arrays.stream(row).anyMatch(Double::isFinite)) {
            table.add(List.of(title), row);
        }
    }

    private String phases(ClusterOptions.Part part, String title) {
        TextTable table = new TextTable(List.of(
                "Store",
                "Phase",
                "Errors",
                "Base",
                "Seconds",
                "Ops/s",
                "To the base",
                "p99 ms",
                "To the base",
                "Rejected"));
        for (Result phase : part(part).all()) {
            Results base = part(part).where("store", phase.label("store")).where("step", phase.label("base"));
            table.add(
                    List.of(
                            phase.label("store"),
                            phase.label("step"),
                            errors(new Results(List.of(phase))),
                            phase.label("base")),
                    phase.number("seconds"),
                    phase.number(RATE),
                    phase.number(RATE) / base.median(RATE),
                    phase.number(P99) / 1e3,
                    phase.number(P99) / base.median(P99),
                    phase.number("rejected"));
        }
        return table.render(title);
    }

    private String kills() {
        TextTable table =
                new TextTable(List.of("Store", "Errors", "Operations", "Slowest, ms", "Slowest before the kill, ms"));
        Results kills = part(ClusterOptions.Part.KILL);
        for (String store : kills.labels("store")) {
            Results kill = kills.where("store", store);
            table.add(
                    List.of(store, errors(kill)),
                    kill.sum("ops"),
                    kill.max("slowest_ms"),
                    kill.max("slowest_before_kill_ms"));
        }
        return table.render("One node killed at " + NodeKill.PER_SECOND + " operations per second");
    }

    private String steps(ClusterOptions.Part part, String title) {
        TextTable table = new TextTable(List.of(
                "Store",
                "Nodes",
                "Step",
                "Errors",
                "Ops/s",
                "CPU us/op",
                "Read p50 us",
                "Read p99 us",
                "Write p50 us",
                "Write p99 us",
                "Disk B/op",
                "Flushes/s",
                "JIT %",
                "Other cores"));
        Map<List<String>, List<Result>> byStep = part(part).all().stream()
                .collect(Collectors.groupingBy(
                        result -> List.of(result.label("store"), result.label("nodes"), result.label("step")),
                        LinkedHashMap::new,
                        Collectors.toList()));
        byStep.forEach((key, list) -> {
            Results windows = new Results(list);
            table.add(
                    Stream.concat(key.stream(), Stream.of(errors(windows))).toList(),
                    Stream.of(
                                    RATE,
                                    CPU,
                                    "read_p50_us",
                                    "read_p99_us",
                                    "write_p50_us",
                                    "write_p99_us",
                                    "disk_bytes_per_op",
                                    "disk_flushes_per_s",
                                    "jit_percent",
                                    "other_cores")
                            .mapToDouble(windows::median)
                            .toArray());
        });
        return table.render(title
                + ". 'JIT %' is the share of the JIT compilers in the CPU time, which is small after a sufficient warm-up."
                + " 'Other cores' is CPU use outside the benchmark, and should be close to 0.");
    }

    private String failures() {
        return results.all().stream()
                .filter(result -> !result.label("first_failure").isEmpty())
                .collect(Collectors.toMap(
                        result -> result.label("store") + " " + result.label("part") + " " + result.label("step"),
                        result -> result.label("first_failure"),
                        (first, later) -> first,
                        LinkedHashMap::new))
                .entrySet()
                .stream()
                .map(failure -> "\nFirst failure of " + failure.getKey().trim() + ": " + failure.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private static String errors(Results windows) {
        String errors = Stream.of("failed", "unanswered", "missing", "wrong")
                .filter(kind -> windows.sum(kind) > 0)
                .map(kind -> (long) windows.sum(kind) + " " + kind)
                .collect(Collectors.joining(", "));
        return errors.isEmpty() ? "none" : errors;
    }

    private double median(Contender contender, Step step, String field) {
        return part(ClusterOptions.Part.RATES)
                .where("store", Options.label(contender))
                .where("step", Options.label(step))
                .median(field);
    }

    private Results part(ClusterOptions.Part part) {
        return results.where("part", Options.label(part));
    }
}
