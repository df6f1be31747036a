package io.annulus.api;

import java.util.List;
import java.util.Objects;

/**
 * Statistics of one client in one keyspace, since it obtained the service.
 *
 * @param client the client
 * @param keyspace the keyspace's name
 * @param sinceMillis the wall time at which it obtained the service
 * @param load its current load
 * @param operations statistics by operation; CRDT changes count as puts
 * @param limits its limits
 */
public record ClientFigures(
        Client client,
        String keyspace,
        long sinceMillis,
        Load load,
        List<OperationFigures> operations,
        ClientLimits limits) {

    /**
     * The load that a client causes.
     *
     * @param perSecond the recent rate of completed operations
     * @param operations operations in flight
     * @param bytes the size of their keys, values and contexts
     * @param refused operations rejected without effect, because of overload or the client's limits
     * @param written bytes of keys, values and contexts sent
     * @param read bytes of values received
     */
    public record Load(double perSecond, int operations, long bytes, long refused, long written, long read) {}

    public ClientFigures {
        Objects.requireNonNull(client, "client");
        Objects.requireNonNull(keyspace, "keyspace");
        Objects.requireNonNull(load, "load");
        operations = List.copyOf(operations);
        Objects.requireNonNull(limits, "limits");
    }
}
