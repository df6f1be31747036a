package io.annulus.api;

import java.util.Map;
import java.util.Objects;

/**
 * Statistics of one kind of client operation in one keyspace, since this node started. They exclude operations rejected for overload, which
 * {@link LoadStatus#refused()} counts.
 *
 * @param keyspace the keyspace's name
 * @param operation the kind of operation
 * @param succeeded the latencies of successful operations
 * @param failed the latencies of failed operations
 * @param failures the number of failures by the exception's simple name, such as {@code OutcomeUnknownException}
 */
public record OperationFigures(
        String keyspace, Operation operation, Latencies succeeded, Latencies failed, Map<String, Long> failures) {

    public OperationFigures {
        Objects.requireNonNull(keyspace, "keyspace");
        Objects.requireNonNull(operation, "operation");
        Objects.requireNonNull(succeeded, "succeeded");
        Objects.requireNonNull(failed, "failed");
        failures = Map.copyOf(failures);
    }
}
