package io.annulus.replication.admin;

import io.annulus.api.DrainStatus;
import io.annulus.api.DrainStatus.Phase;
import io.annulus.api.HintStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.replication.consensus.lease.NodeLeases;
import io.annulus.replication.node.client.Clients;
import io.annulus.replication.node.client.Clients.Refused;
import io.annulus.replication.node.client.StoreStage;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.quorum.write.Writes;
import io.annulus.replication.replica.hint.HintStore;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Job;
import io.annulus.spi.storage.StorageEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Prepares the node for a stop in phases, each of which ends when its work is done or the deadline expires. If the
 * node really stops, its {@link Departure} runs beside the flush. Owned by the event loop unless a method says otherwise.
 */
public final class Drain {

    /** The services through which a host offers the keyspaces. Both methods run on the event loop, and must not block. */
    public interface Services {
        /** The result completes when their users have let go. */
        CompletableFuture<?> withdraw();

        /** The drain was undone. */
        void restore();
    }

    private static final long LOOK_NANOS = 50_000_000L;

    private final NodeContext node;
    private final Clients clients;
    private final Writes writes;
    private final HintStore hints;
    private final StorageEngine storage;
    private final NodeLeases leases;
    private final Departure departure;
    private final List<Services> services = new CopyOnWriteArrayList<>();
    private final List<StoreStage<DrainStatus>> waiting = new ArrayList<>();
    private long deadlineNanos;
    private long attempts;
    private Cancellable timer = () -> {};

    /** Written by the event loop, read by any thread. */
    private volatile DrainStatus status = DrainStatus.NONE;

    public Drain(
            NodeContext node,
            Clients clients,
            Writes writes,
            HintStore hints,
            StorageEngine storage,
            NodeLeases leases) {
        this.leases = leases;
        this.node = node;
        this.clients = clients;
        this.writes = writes;
        this.hints = hints;
        this.storage = storage;
        this.departure = new Departure(node, this::tellIfDone);
    }

    /** The request path has started. */
    public void start() {
        departure.arrive();
    }

    /** How far it is; any thread. */
    DrainStatus status() {
        return status;
    }

    /** Has each drain withdraw these services first; any thread. */
    public Cancellable include(Services offered) {
        services.add(offered);
        return () -> services.remove(offered);
    }

    /** Begins, or hurries what has begun. */
    void begin(int timeoutMillis, StoreStage<DrainStatus> stage) {
        long deadline = node.now() + timeoutMillis * 1_000_000L;
        waiting.add(stage);
        if (clients.isStopping()) {
            writes.refuseForwarded();
        }
        if (status.phase().compareTo(Phase.FLUSH) >= 0) {
            departIfStopping();
            tellIfDone();
            return;
        }
        if (status.phase() != Phase.NONE) {
            deadlineNanos = deadline - deadlineNanos < 0 ? deadline : deadlineNanos;
            return;
        }
        deadlineNanos = deadline;
        attempts++;
        show(Phase.OPERATIONS, 0, "");
        awaitUsers(
                CompletableFuture.allOf(
                        services.stream().map(Services::withdraw).toArray(CompletableFuture<?>[]::new)),
                node.now());
    }

    /** Serves again; who waits is told how far it was. */
    void undo() {
        if (status.phase() != Phase.NONE && !clients.isStopping()) {
            timer.cancel();
            attempts++;
            clients.refuse(Refused.NONE);
            node.failingCalls().reopened();
            leases.undoDrain();
            DrainStatus last = status;
            status = DrainStatus.NONE;
            tell(last);
            services.forEach(Services::restore);
        }
    }

    /** The users of the services get up to half of the time. Every call still works meanwhile. */
    private void awaitUsers(CompletableFuture<?> withdrawn, long sinceNanos) {
        if (withdrawn.isDone() || isHalfOver(sinceNanos)) {
            show(Phase.OPERATIONS, 0, withdrawn.isDone() ? "" : "a bundle did not release its services in time");
            leases.drain();
            awaitLeases(node.now());
        } else {
            timer = node.loop().schedule(LOOK_NANOS, () -> awaitUsers(withdrawn, sinceNanos));
        }
    }

    /** Holders get up to half of the remaining time, and may use the store while they end their work. */
    private void awaitLeases(long sinceNanos) {
        if (leases.isDrained() || isHalfOver(sinceNanos)) {
            leases.abandonAll();
            clients.refuse(Refused.CLIENTS);
            look();
        } else {
            timer = node.loop().schedule(LOOK_NANOS, () -> awaitLeases(sinceNanos));
        }
    }

    private boolean isHalfOver(long sinceNanos) {
        return node.now() - sinceNanos >= (deadlineNanos - sinceNanos) / 2;
    }

    private void look() {
        if (status.phase() == Phase.OPERATIONS && (clients.operations() == 0 || isOverdue())) {
            String left = clients.operations() == 0
                    ? ""
                    : clients.operations() + " operations did not finish in time, and their clients received an error";
            clients.refuse(Refused.ALL);
            writes.endLingering();
            show(Phase.HINTS, owed(), joined(status.problem(), left));
        }
        if (status.phase() == Phase.HINTS && (owed() == 0 || isOverdue())) {
            long owed = owed();
            String left = owed == 0 ? "" : owed + " undelivered hints remain on disk until the next start";
            show(Phase.FLUSH, owed, joined(status.problem(), left));
            departIfStopping();
            flush(attempts);
        } else if (status.phase() != Phase.FLUSH) {
            show(status.phase(), status.phase() == Phase.HINTS ? owed() : 0, status.problem());
            timer = node.loop().schedule(LOOK_NANOS, this::look);
        }
    }

    private boolean isOverdue() {
        return node.now() - deadlineNanos >= 0;
    }

    /** Records for owners that are up. Before they are counted each owner may be owed some. */
    private long owed() {
        Map<NodeId, HintStatus> byOwner = hints.byOwner();
        return hints.owners().stream()
                .filter(owner -> node.isUp(owner))
                .mapToLong(owner ->
                        Math.max(1, byOwner.getOrDefault(owner, HintStatus.NONE).records()))
                .sum();
    }

    private void flush(long attempt) {
        Job job = storage.flushNow();
        job.onEnd(Completion.of(
                done -> flushed(attempt, ""),
                cause -> flushed(
                        attempt,
                        "the memtable flush failed, so the next start will replay the commit log: "
                                + cause.getMessage())));
    }

    private void flushed(long attempt, String left) {
        if (attempt == attempts) {
            show(Phase.DONE, status.hints(), joined(status.problem(), left));
            tellIfDone();
        }
    }

    private void departIfStopping() {
        if (clients.isStopping()) {
            departure.begin();
        }
    }

    private void tellIfDone() {
        if (status.phase() == Phase.DONE && (!clients.isStopping() || departure.isOver())) {
            tell(status);
        }
    }

    private void show(Phase phase, long hints, String problem) {
        status = new DrainStatus(phase, clients.operations(), hints, problem);
    }

    private void tell(DrainStatus last) {
        waiting.forEach(stage -> stage.deliver(last));
        waiting.clear();
    }

    private static String joined(String one, String other) {
        return one.isEmpty() || other.isEmpty() ? one + other : one + "; " + other;
    }

    /** The node closes: nobody is left to wait. */
    public void close() {
        departure.close();
        timer.cancel();
        attempts++;
        tell(status);
    }
}
