package io.annulus.monitoring.metrics;

import static io.annulus.monitoring.metrics.ClusterMetrics.of;
import static io.annulus.monitoring.metrics.ClusterMetrics.one;
import static io.annulus.monitoring.metrics.Metric.counter;
import static io.annulus.monitoring.metrics.Metric.gauge;

import io.annulus.api.Latencies;
import io.annulus.api.OperationFigures;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What consumers on the node ask for. */
final class OperationMetrics {

    static final List<Metric> ALL = List.of(
            new Metric(
                    "annulus_operation_seconds",
                    Metric.Kind.HISTOGRAM,
                    "Latency of successful operations.",
                    of(annulus -> annulus.operations().stream().flatMap(OperationMetrics::histogram))),
            counter(
                    "annulus_operations_failed",
                    "Failed operations, by exception.",
                    of(annulus -> annulus.operations().stream().flatMap(OperationMetrics::failures))),
            counter(
                    "annulus_operations_refused",
                    "Operations rejected because of overload.",
                    one(annulus -> annulus.status().load().refused())),
            gauge(
                    "annulus_operations_under_way",
                    "Operations that run or wait.",
                    one(annulus -> annulus.status().load().operations())),
            gauge(
                    "annulus_operations_limit",
                    "Operations that may run. During an overload it falls, and further ones are rejected.",
                    one(annulus -> annulus.status().load().limit())),
            counter(
                    "annulus_extra_reads",
                    "Hedged (speculative) reads sent to an additional replica because another was slow.",
                    one(annulus -> annulus.status().load().extraReads())),
            counter(
                    "annulus_writes_discarded",
                    "Writes that lost to a later write that had not seen them.",
                    one(annulus -> annulus.status().load().discarded())),
            counter(
                    "annulus_map_siblings_discarded",
                    "Values in conflict that a read of a typed map left out when it picked one sibling.",
                    of(annulus -> annulus.mapLosses().stream()
                            .map(losses -> Sample.of(losses.siblings(), "keyspace", losses.keyspace())))),
            counter(
                    "annulus_map_computes_lost",
                    "Values in conflict that TypedMap.compute replaced without merging them.",
                    of(annulus -> annulus.mapLosses().stream()
                            .map(losses -> Sample.of(losses.computes(), "keyspace", losses.keyspace())))));

    /** Buckets of {@link Latencies} end at powers of two, so that what is within one of these is exact: 64 microseconds to 17 seconds. */
    private static final int FIRST_POWER = 6;

    private static final int LAST_POWER = 24;
    private static final double MICROS = 1e6;

    private OperationMetrics() {}

    private static Stream<Sample> histogram(OperationFigures figures) {
        Latencies times = figures.succeeded();
        Stream<Sample> buckets = IntStream.rangeClosed(FIRST_POWER, LAST_POWER)
                .mapToObj(power -> sample(
                        figures, "_bucket", times.within(1L << power), "le", Double.toString((1L << power) / MICROS)));
        return Stream.concat(
                buckets,
                Stream.of(
                        sample(figures, "_bucket", times.count(), "le", "+Inf"),
                        sample(figures, "_sum", times.totalMicros() / MICROS),
                        sample(figures, "_count", times.count())));
    }

    private static Stream<Sample> failures(OperationFigures figures) {
        return figures.failures().entrySet().stream()
                .map(entry -> sample(figures, "", entry.getValue(), "cause", entry.getKey()));
    }

    private static Sample sample(OperationFigures figures, String suffix, double value, String... moreLabels) {
        Stream<String> labels = Stream.of("keyspace", figures.keyspace(), "operation", Words.of(figures.operation()));
        return new Sample(suffix, Stream.concat(labels, Stream.of(moreLabels)).toArray(String[]::new), value);
    }
}
