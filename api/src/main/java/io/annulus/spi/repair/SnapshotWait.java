package io.annulus.spi.repair;

import io.annulus.api.Annulus;
import io.annulus.api.cluster.NodeId;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The wait for hints that precedes a snapshot. Nodes take their snapshots one after the other, so a hint that is delivered after its owner's snapshot
 * and before its holder's would be in neither.
 */
public final class SnapshotWait {
    public static final int MOST_MILLIS = 10_000;

    /** A node that stops does not answer. */
    private static final int GRACE_MILLIS = 2_000;

    private SnapshotWait() {}

    /** Completes with the nodes that may still hold hints. */
    public static CompletionStage<Set<NodeId>> begin(Annulus annulus, int timeoutMillis) {
        return annulus.awaitHints(Math.min(MOST_MILLIS, timeoutMillis));
    }

    /**
     * Blocks, and returns a warning if hints may be left. The snapshot is then still taken, because it may be the only way to save a node's data.
     *
     * @param annulus empty if only the node's storage runs
     */
    public static Optional<String> await(Optional<Annulus> annulus, int timeoutMillis) {
        return annulus.map(running -> obstacle(running, timeoutMillis))
                .orElse(Optional.of("this node serves no requests"))
                .map(cause -> "A restore of all nodes may lack writes that only stand-ins hold, because " + cause
                        + ". Take the snapshots again once kv:hints --wait 10m succeeds.");
    }

    private static Optional<String> obstacle(Annulus annulus, int timeoutMillis) {
        try {
            Set<NodeId> holders = begin(annulus, timeoutMillis)
                    .toCompletableFuture()
                    .get(Math.min(MOST_MILLIS, timeoutMillis) + GRACE_MILLIS, TimeUnit.MILLISECONDS);
            return holders.isEmpty() ? Optional.empty() : Optional.of(holders + " may still hold hints");
        } catch (ExecutionException | TimeoutException e) {
            return Optional.of("the wait for hints failed (" + e + ")");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The wait for hints was interrupted. No snapshot was taken.", e);
        }
    }
}
