package io.annulus.replication.consensus.lease;

import io.annulus.api.Candidacy;
import io.annulus.api.Lease;
import io.annulus.api.Singleton;
import io.annulus.replication.node.client.StoreStage;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.text.EscapedLog;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Competes for a singleton's lease, and begins a {@link SingletonTerm} with each grant. Owned by the event loop, except for {@link #withdraw}. */
final class SingletonRunner implements Candidacy {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(SingletonRunner.class));
    private static final long RETRY_MILLIS = 1_000;

    private final LeaseKey key;
    private final NodeContext node;
    private final Singleton singleton;
    private final Consumer<StoreStage<Optional<Lease>>> acquire;

    /** The loop sets this before it reads {@link #isWithdrawn}, and a withdrawal does the reverse, so one sees the other. */
    private volatile Optional<SingletonTerm> term = Optional.empty();

    private volatile boolean isWithdrawn;
    private CompletableFuture<Optional<Lease>> waiting = CompletableFuture.completedFuture(Optional.empty());
    private String lastFailure = "";

    /** @param acquire starts an {@link Acquisition} that completes the stage */
    SingletonRunner(LeaseKey key, Singleton singleton, Consumer<StoreStage<Optional<Lease>>> acquire) {
        this.key = key;
        this.node = key.node();
        this.singleton = singleton;
        this.acquire = acquire;
    }

    /** A drain or a missing ring may pass, so only a stopped node or consumer gives up. */
    void compete() {
        term = Optional.empty();
        if (isOver()) {
            if (!isWithdrawn && key.access().isClosed()) {
                LOG.warn(
                        "Singleton '{}' no longer competes on this node, because its bundle lost the service of keyspace '{}'."
                                + " Offer it again, or register it as a Singleton service.",
                        key.name(),
                        key.keyspaceName());
            }
            return;
        }
        if (key.leases().isDraining()) {
            node.after(RETRY_MILLIS, this::compete);
            return;
        }
        StoreStage<Optional<Lease>> stage = new StoreStage<>(Runnable::run);
        waiting = stage;
        stage.whenComplete((lease, failure) -> node.loop().execute(() -> {
            if (failure == null) {
                lease.map(HeldLease.class::cast).ifPresentOrElse(this::begin, this::compete);
            } else {
                failed(failure);
            }
        }));
        acquire.accept(stage);
    }

    @Override
    public CompletionStage<Boolean> withdraw() {
        isWithdrawn = true;
        node.loop().execute(() -> waiting.cancel(false));
        return term.map(SingletonTerm::resign).orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    private void begin(HeldLease lease) {
        SingletonTerm next = new SingletonTerm(lease, singleton);
        term = Optional.of(next);
        if (isWithdrawn || key.leases().isDraining()) {
            lease.release();
            compete();
        } else {
            next.begin().thenRun(() -> node.loop().execute(this::compete));
        }
    }

    private void failed(Throwable cause) {
        key.watch().ifPresent(watch -> watch.hindered(cause.getMessage()));
        if (!isOver() && !key.leases().isDraining() && !lastFailure.equals(cause.toString())) {
            lastFailure = cause.toString();
            LOG.warn("Singleton '{}' could not get its lease, and tries again: {}", key.name(), cause.getMessage());
        }
        node.after(RETRY_MILLIS, this::compete);
    }

    /** See {@link SingletonTerm#runs}. */
    boolean runs(long leastStartNanos) {
        return term.filter(current -> current.runs(leastStartNanos)).isPresent();
    }

    boolean isOver() {
        return isWithdrawn || node.isClosed() || key.access().isClosed();
    }
}
