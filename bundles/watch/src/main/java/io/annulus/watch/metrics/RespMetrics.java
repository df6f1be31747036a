package io.annulus.watch.metrics;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The port for Redis clients, while it is open. */
final class RespMetrics {
    static final List<Metric> ALL = List.of(
            Metric.gauge("annulus_resp_connections", "Open connections of Redis clients.", of("resp.connections")),
            Metric.counter(
                    "annulus_resp_connections_refused",
                    "Redis connections refused at the limit or during a drain.",
                    of("resp.connections.refused")),
            Metric.counter(
                    "annulus_resp_connections_evicted",
                    "Redis connections closed because they stalled or did not log in.",
                    of("resp.connections.evicted")),
            Metric.gauge(
                    "annulus_resp_buffer_bytes",
                    "Memory held for Redis commands and replies.",
                    of("resp.buffer.bytes")),
            Metric.counter("annulus_resp_commands", "Redis commands completed, including errors.", of("resp.commands")),
            Metric.counter("annulus_resp_errors", "Error replies to Redis clients.", of("resp.errors")),
            Metric.counter(
                    "annulus_resp_logins_failed",
                    "Redis logins with a wrong name or password.",
                    of("resp.logins.failed")),
            Metric.counter(
                    "annulus_resp_siblings_resolved",
                    "Redis reads that returned the newest of several siblings.",
                    of("resp.siblings.resolved")));

    private RespMetrics() {}

    private static Function<Figures, Stream<Sample>> of(String name) {
        return figures -> Stream.ofNullable(figures.reported().get(name)).map(value -> Sample.of(value.doubleValue()));
    }
}
