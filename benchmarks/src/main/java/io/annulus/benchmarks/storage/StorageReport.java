package io.annulus.benchmarks.storage;

import io.annulus.benchmarks.harness.Result;
import io.annulus.benchmarks.harness.Results;
import io.annulus.benchmarks.harness.TextTable;
import io.annulus.rig.options.Options;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the results of a storage benchmark as tables, with ratios to a baseline engine. */
record StorageReport(Results results, EngineKind baseline, StorageOptions.Statistic statistic) {

    /** The workload label of a recovery measurement. */
    static final String RECOVER = "recover";

    private static final String RATE = "ops_per_s";
    private static final String CPU = "cpu_us_per_op";
    private static final String MEMORY = "peak_memory_mib";

    String render() {
        TextTable cells = new TextTable(List.of(
                "Group, workload, threads",
                "Engine",
                "Notes",
                "Ops/s",
                "Ratio",
                "p50 us",
                "p99 us",
                "p99.9 us",
                "CPU us/op",
                "Ratio",
                "Write amp.",
                "Space amp.",
                "Memory MiB"));
        TextTable recoveries = new TextTable(
                List.of("Group", "Engine", "Notes", "Keys", "Time to first read, ms", "Ratio", "Memory MiB"));
        Map<String, List<Result>> byCell = results.all().stream()
                .collect(Collectors.groupingBy(StorageReport::cellName, LinkedHashMap::new, Collectors.toList()));
        byCell.forEach((name, list) -> {
            Results cell = new Results(list);
            Results base = cell.where("engine", Options.label(baseline));
            for (String engine : cell.labels("engine")) {
                Results own = cell.where("engine", engine);
                List<String> labels = List.of(name, engine, notes(own, base));
                if (own.labels("workload").contains(RECOVER)) {
                    recoveries.add(
                            labels,
                            own.max("keys"),
                            value(own, "recovery_ms"),
                            ratio(own, base, "recovery_ms"),
                            value(own, MEMORY));
                } else {
                    cells.add(labels, numbers(own, base));
                }
            }
        });
        return cells.render("Workloads. Ratios are to " + Options.label(baseline)
                        + ". A mixed workload shows its read latency.")
                + recoveries.render("Recovery after SIGKILL");
    }

    private double[] numbers(Results own, Results base) {
        String kind = Double.isNaN(own.max("read_p50_us")) ? "write" : "read";
        return new double[] {
            value(own, RATE), ratio(own, base, RATE), value(own, kind + "_p50_us"), value(own, kind + "_p99_us"),
            value(own, kind + "_p999_us"), value(own, CPU), ratio(own, base, CPU), value(own, "write_amplification"),
            value(own, "space_amplification"), value(own, MEMORY)
        };
    }

    private double value(Results repetitions, String field) {
        if (statistic == StorageOptions.Statistic.MEDIAN) {
            return repetitions.median(field);
        }
        return field.equals(RATE) ? repetitions.max(field) : repetitions.min(field);
    }

    private double ratio(Results own, Results base, String field) {
        return value(own, field) / value(base, field);
    }

    private static String notes(Results own, Results base) {
        List<String> notes = new ArrayList<>(own.labels("note"));
        if (!own.labels("durability").equals(base.labels("durability"))) {
            notes.add("durability " + own.labels("durability").get(0));
        }
        if (own.sum("wrong") > 0) {
            notes.add((long) own.sum("wrong") + " WRONG READS");
        }
        return String.join(", ", notes);
    }

    private static String cellName(Result result) {
        String workload = result.label("workload");
        return result.label("group") + (workload.equals(RECOVER) ? "" : " " + workload + " " + result.label("threads"));
    }
}
