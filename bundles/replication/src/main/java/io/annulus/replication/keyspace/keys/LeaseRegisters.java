package io.annulus.replication.keyspace.keys;

import io.annulus.replication.consensus.cas.Deadline;
import io.annulus.replication.consensus.cas.KeyCommand;
import io.annulus.replication.consensus.cas.KeyOutcome;
import io.annulus.replication.consensus.lease.KeyRegisters;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.runtime.Completion;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The way of a keyspace's leases to consensus. Owned by the event loop. */
final class LeaseRegisters implements KeyRegisters {
    private final StoredKeys keys;
    private final NodeContext node;
    private final String keyspace;
    private final Supplier<Deadline> deadlines;
    private final BooleanSupplier isDraining;

    /** A stopping node may close the keyspace before it drains. The other owners still accept a release. */
    private Optional<KeyspaceState> lastServed = Optional.empty();

    LeaseRegisters(StoredKeys keys, String keyspace, Supplier<Deadline> deadlines, BooleanSupplier isDraining) {
        this.isDraining = isDraining;
        this.keys = keys;
        this.node = keys.node();
        this.keyspace = keyspace;
        this.deadlines = deadlines;
    }

    @Override
    public int timeoutMillis() {
        return deadlines.get().timeoutMillis();
    }

    @Override
    public void read(byte[] key, Completion<Decided> done) {
        submit(KeyCommand.read(key, Optional.empty()), deadlines.get(), done);
    }

    @Override
    public void replace(byte[] key, long version, Optional<byte[]> value, Completion<Decided> done) {
        submit(KeyCommand.ofLease(key, version, value), deadlines.get(), done);
    }

    private void submit(KeyCommand command, Deadline deadline, Completion<Decided> done) {
        long leftNanos = deadline.endNanos() - node.now();
        Optional<KeyspaceState> served = node.keyspaces().find(keyspace);
        if (served.isEmpty()
                && node.inFlight().awaitsKeyspace(keyspace, leftNanos, () -> submit(command, deadline, done))) {
            return;
        }
        lastServed = served.or(() -> lastServed);
        boolean mayBeClosed = command.value().isEmpty()
                && isDraining.getAsBoolean()
                && node.keyspaces().configured(keyspace).isEmpty();
        Completion<KeyOutcome> later = Completion.of(
                outcome -> node.loop()
                        .execute(
                                () -> done.onResult(new Decided(outcome.seen(), outcome.applied(), outcome.written()))),
                failure -> node.loop().execute(() -> done.onFailure(failure)));
        (mayBeClosed ? lastServed : served)
                .ifPresentOrElse(
                        state -> keys.submit(state, command, deadline, later),
                        () -> later.onFailure(Failures.notServed(node, keyspace)));
    }
}
