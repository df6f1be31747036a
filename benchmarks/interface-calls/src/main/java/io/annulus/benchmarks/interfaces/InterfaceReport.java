package io.annulus.benchmarks.interfaces;

import io.annulus.benchmarks.harness.TextTable;
import io.annulus.benchmarks.interfaces.Measurement.Round;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/** Formats measurements as a table. */
final class InterfaceReport {

    private static final List<String> HEADINGS =
            List.of("Call", "Plain call", "Bytes", "Callers", "Keys/s", "Plain keys/s", "Ratio", "Lowest", "Highest");

    private InterfaceReport() {}

    static String worstFirst(List<Measurement> results) {
        return table(
                "All rows, the worst first. The ratio is how many times as long a call takes as its plain call.",
                results.stream()
                        .sorted(Comparator.comparingDouble(Measurement::ratio).reversed())
                        .toList());
    }

    static String table(String title, List<Measurement> results) {
        TextTable table = new TextTable(HEADINGS);
        for (Measurement result : results) {
            Row row = result.row();
            DoubleSummaryStatistics ratios =
                    result.rounds().stream().mapToDouble(Round::ratio).summaryStatistics();
            table.add(
                    List.of(
                            row.call().name() + (result.hasFailed() ? " (FAILED)" : ""),
                            row.plain().name(),
                            row.hasValue() ? String.valueOf(result.load().valueBytes()) : "-",
                            String.valueOf(result.load().callers())),
                    result.median(Round::rate),
                    result.median(Round::plainRate),
                    result.ratio(),
                    ratios.getMin(),
                    ratios.getMax());
        }
        return table.render(title);
    }
}
