package io.annulus.replication.admin.health;

import io.annulus.api.Annulus;
import io.annulus.api.DrainStatus;
import io.annulus.api.admin.Problem;
import io.annulus.api.admin.Problem.Impact;
import io.annulus.api.ring.RingState;
import io.annulus.api.storage.StorageStatus;
import io.annulus.internal.file.DiskSpace;
import io.annulus.replication.node.client.Clients;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.space.LocalDisk;
import io.annulus.spi.storage.StorageEngine;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All problems of a node. Any thread; never waits. */
public final class NodeHealth {

    private final Annulus annulus;
    private final NodeContext node;
    private final StorageEngine storage;
    private final Clients clients;
    private final HintProgress handoff;
    private final ReadCoverage reads = new ReadCoverage();

    public NodeHealth(Annulus annulus, NodeContext node, StorageEngine storage, Clients clients, HintProgress handoff) {

        this.handoff = handoff;
        this.annulus = annulus;
        this.node = node;
        this.storage = storage;
        this.clients = clients;
    }

    /** The worst first. */
    public List<Problem> problems() {
        RingState ring = annulus.ring();
        // Before the board, because it measures the free space.
        Optional<Problem> ofStorage = storage();
        return Stream.of(
                        node.runtime().problems().current().stream().map(this::weighed),
                        drain().stream(),
                        standing(ring).stream(),
                        ofStorage.stream(),
                        reads.problem(ring, storage.identity().node(), annulus).stream(),
                        corruption().stream(),
                        handoff.problems().stream(),
                        clients.lostUpdates().problems().stream(),
                        node.membership().problems().stream().map(text -> Problem.degraded(Problem.MEMBERSHIP, text)))
                .flatMap(problems -> problems)
                .sorted(Comparator.comparing(Problem::impact))
                .toList();
    }

    /** Whether this replica refuses ordinary writes, given the node's current problems. */
    public boolean refusesWrites(List<Problem> problems) {
        return LocalDisk.isFull(storage.space())
                || problems.stream()
                        .anyMatch(problem -> problem.kind().equals(Problem.HUNG_DISK)
                                || problem.kind().equals(Problem.STORAGE) && problem.stopsService());
    }

    /** Blocked callbacks stop service only when no consumer is left to serve. */
    private Problem weighed(Problem problem) {
        return problem.kind().equals(Problem.CALLBACKS) && clients.areAllBlocked()
                ? new Problem(problem.kind(), Impact.NOT_SERVING, problem.message())
                : problem;
    }

    private Optional<Problem> drain() {
        if (clients.isStopping()) {
            return Optional.of(new Problem(
                    Problem.STOPPING,
                    Impact.NOT_SERVING,
                    "The node is stopping, or restarting with a new configuration."));
        }
        return annulus.drainStatus().phase() == DrainStatus.Phase.NONE
                ? Optional.empty()
                : Optional.of(new Problem(
                        Problem.DRAIN,
                        Impact.NOT_SERVING,
                        "The node is drained for shutdown and accepts no operations."
                                + " Stop it, or resume service with kv:drain --undo."));
    }

    /** An amnesiac node still coordinates reads of the other owners; {@link ReadCoverage} tells whether they are enough. */
    private static Optional<Problem> standing(RingState ring) {
        String message = "The node is " + ring.standing() + ": " + ring.explanation();
        if (ring.ring().isEmpty() || ring.standing() == RingState.Standing.CONFLICT) {
            return Optional.of(new Problem(Problem.STANDING, Impact.NOT_SERVING, message));
        }
        return ring.standing() == RingState.Standing.AMNESIAC
                ? Optional.of(Problem.degraded(Problem.STANDING, message))
                : Optional.empty();
    }

    private Optional<Problem> storage() {
        StorageStatus status = storage.status();
        if (status.state() == StorageStatus.State.FENCED) {
            return Optional.of(new Problem(
                    Problem.STORAGE,
                    Impact.NEEDS_RESTART,
                    "Storage accepts no writes until the node is restarted: " + status.cause()));
        }
        // The board reports a full disk, in more detail.
        return status.cause().isEmpty() || storage.space().pressure() == DiskSpace.Pressure.FULL
                ? Optional.empty()
                : Optional.of(Problem.degraded(Problem.STORAGE, "Storage: " + status.cause()));
    }

    private Optional<Problem> corruption() {
        int ranges = storage.integrity().quarantined().size();
        return ranges == 0
                ? Optional.empty()
                : Optional.of(Problem.degraded(
                        Problem.CORRUPTION,
                        "Corrupt ranges awaiting repair from other owners: " + ranges
                                + ". Run kv:storage to list them and kv:repair to see what blocks the repair."));
    }
}
