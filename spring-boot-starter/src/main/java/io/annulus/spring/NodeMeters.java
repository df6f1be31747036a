package io.annulus.spring;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.NodeStatus;
import io.annulus.api.Operation;
import io.annulus.api.OperationFigures;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** The node's state, and the operations of the keyspaces that it has at the start. */
record NodeMeters(Annulus annulus, List<KeyspaceSettings> keyspaces) implements MeterBinder {
    @Override
    public void bindTo(MeterRegistry registry) {
        gauge(registry, "annulus.serving", status -> status.serving() ? 1 : 0);
        gauge(registry, "annulus.members.known", NodeStatus::members);
        gauge(registry, "annulus.members.up", NodeStatus::membersUp);
        gauge(registry, "annulus.disk.bytes", status -> status.storage().diskBytes());
        gauge(registry, "annulus.hint.bytes", status -> status.hints().bytes());
        registry.gauge("annulus.problems", annulus, node -> node.diagnose().size());
        registry.more().counter("annulus.operations.refused", Tags.empty(), annulus, node -> node.status()
                .load()
                .refused());
        for (KeyspaceSettings keyspace : keyspaces) {
            for (Operation operation : Operation.values()) {
                bindOperation(registry, keyspace.name(), operation);
            }
        }
    }

    private void gauge(MeterRegistry registry, String name, ToDoubleFunction<NodeStatus> value) {
        registry.gauge(name, annulus, node -> value.applyAsDouble(node.status()));
    }

    private void bindOperation(MeterRegistry registry, String keyspace, Operation operation) {
        Tags tags = Tags.of("keyspace", keyspace, "operation", operation.name().toLowerCase(Locale.ROOT));
        registry.more()
                .timer(
                        "annulus.operation",
                        tags,
                        annulus,
                        node -> sum(keyspace, operation, figures -> figures.succeeded()
                                .count()),
                        node -> sum(keyspace, operation, figures -> figures.succeeded()
                                .totalMicros()),
                        TimeUnit.MICROSECONDS);
        registry.more()
                .counter(
                        "annulus.operations.failed",
                        tags,
                        annulus,
                        node -> sum(
                                keyspace, operation, figures -> figures.failed().count()));
    }

    private long sum(String keyspace, Operation operation, ToLongFunction<OperationFigures> value) {
        return annulus.operations().stream()
                .filter(figures -> figures.keyspace().equals(keyspace) && figures.operation() == operation)
                .mapToLong(value)
                .sum();
    }
}
