package io.annulus.replication.lease;

import io.annulus.api.Candidacy;
import io.annulus.api.Lease;
import io.annulus.api.Singleton;
import io.annulus.api.WrongTypeException;
import io.annulus.replication.context.NodeContext;
import io.annulus.spi.health.Callbacks;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops a singleton as its lease comes and goes. Any thread; the monitor keeps the singleton's calls in turns. */
final class SingletonRunner implements Candidacy {
    private static final Logger LOG = LoggerFactory.getLogger(SingletonRunner.class);
    private static final long RETRY_MILLIS = 1_000;

    private final NodeContext node;
    private final Callbacks callbacks;
    private final String name;
    private final Singleton singleton;
    private final Supplier<CompletionStage<Optional<Lease>>> acquire;
    private final BooleanSupplier isClosed;

    private CompletableFuture<Optional<Lease>> waiting = CompletableFuture.completedFuture(Optional.empty());

    /** Present while the singleton runs. */
    private Optional<Lease> held = Optional.empty();

    private boolean isWithdrawn;

    /** Owned by the event loop. */
    private String lastFailure = "";

    SingletonRunner(
            NodeContext node,
            Callbacks callbacks,
            String name,
            Singleton singleton,
            Supplier<CompletionStage<Optional<Lease>>> acquire,
            BooleanSupplier isClosed) {
        this.isClosed = isClosed;
        this.node = node;
        this.callbacks = callbacks;
        this.name = name;
        this.singleton = singleton;
        this.acquire = acquire;
    }

    synchronized void compete() {
        if (!isWithdrawn) {
            waiting = acquire.get().toCompletableFuture();
            waiting.whenComplete((lease, failure) -> {
                if (failure == null) {
                    lease.ifPresentOrElse(this::start, this::compete);
                } else {
                    failed(failure);
                }
            });
        }
    }

    @Override
    public synchronized CompletionStage<Boolean> withdraw() {
        isWithdrawn = true;
        waiting.cancel(false);
        Optional<Lease> last = held;
        stop();
        return last.map(Lease::release).orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    private synchronized void start(Lease lease) {
        if (isWithdrawn) {
            lease.release();
            return;
        }
        try {
            if (lease.isValid()) {
                singleton.start(lease.token());
                held = Optional.of(lease);
                lease.keepAlive();
            }
        } catch (RuntimeException | Error e) {
            LOG.error("Singleton '{}' failed to start. Its lease expires, and then any node may try again.", name, e);
        }
        if (isWithdrawn) {
            // By the singleton itself, while it started.
            withdraw();
        }
        lease.lost().thenRun(() -> {
            stop();
            compete();
        });
    }

    private synchronized void stop() {
        if (held.isPresent()) {
            held = Optional.empty();
            try {
                singleton.stop();
            } catch (RuntimeException | Error e) {
                LOG.error("Singleton '{}' failed to stop. Another node may start it all the same.", name, e);
            }
        }
    }

    private synchronized void failed(Throwable cause) {
        if (isWithdrawn || isClosed.getAsBoolean()) {
            return;
        }
        if (cause instanceof WrongTypeException) {
            LOG.error("Singleton '{}' will not run on this node: {}", name, cause.getMessage());
            return;
        }
        node.loop().execute(() -> retry(cause));
    }

    /** On the event loop. A drain or a missing ring may pass, so only a stopped node gives up. */
    private void retry(Throwable cause) {
        if (node.isClosed()) {
            return;
        }
        if (!lastFailure.equals(cause.toString())) {
            lastFailure = cause.toString();
            LOG.warn("Singleton '{}' could not get its lease, and tries again: {}", name, cause.getMessage());
        }
        node.after(RETRY_MILLIS, () -> callbacks.execute(this::compete));
    }
}
