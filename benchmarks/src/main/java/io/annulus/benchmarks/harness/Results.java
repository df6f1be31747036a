package io.annulus.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** A selection of measurements and statistics over it. A statistic is NaN if no measurement has the field. */
public record Results(List<Result> all) {

    public Results {
        all = List.copyOf(all);
    }

    /** Reads a file of results. A missing file has none. */
    public static Results read(Path file) throws IOException {
        return new Results(
                Files.exists(file)
                        ? Files.readAllLines(file).stream().map(Result::parse).toList()
                        : List.of());
    }

    public Results where(String name, String label) {
        return new Results(
                all.stream().filter(result -> result.label(name).equals(label)).toList());
    }

    /** The distinct values of a label, in order of appearance. */
    public List<String> labels(String name) {
        return all.stream()
                .map(result -> result.label(name))
                .filter(label -> !label.isEmpty())
                .distinct()
                .toList();
    }

    public double median(String name) {
        return median(values(name));
    }

    public static double median(double[] values) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        return sorted.length == 0 ? Double.NaN : (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    public double min(String name) {
        return Arrays.stream(values(name)).min().orElse(Double.NaN);
    }

    public double max(String name) {
        return Arrays.stream(values(name)).max().orElse(Double.NaN);
    }

    public double sum(String name) {
        return Arrays.stream(values(name)).reduce(Double::sum).orElse(Double.NaN);
    }

    private double[] values(String name) {
        return all.stream()
                .mapToDouble(result -> result.number(name))
                .filter(Double::isFinite)
                .toArray();
    }
}
