package io.annulus.api;

import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.MapLosses;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ProviderType;

/** The status and administration of a cluster, as this node sees it. There is one OSGi service per node. Thread-safe. */
@ProviderType
public interface Annulus {

    /**
     * Starts a node in this process, without OSGi; in Karaf, use the service instead. It blocks for about a second, and the node serves
     * once it has a ring. Close the node to stop it.
     *
     * @param config {@code AnnulusConfig.in(directory)} of the module {@code annulus-embedded}
     * @throws RuntimeException if the port, the data directory or the JVM is unusable; the message says how to fix that
     */
    static <N extends AutoCloseable> N start(NodeConfig<N> config) {
        return config.start();
    }

    /** The health and load of this node. */
    NodeStatus status();

    /** The problems of this node that an operator must fix, such as a duplicate node name; empty if the node is healthy. */
    List<String> problems();

    /**
     * The same problems with their kind and impact, the worst first. The node serves unless one of them {@linkplain
     * Problem#stopsService stops service}. Like {@link #status} it never waits, so it answers when the event loop or callbacks are stuck.
     */
    List<Problem> diagnose();

    /**
     * The problems of the whole cluster, the worst first: those of this node, those that other nodes report of themselves, and members that are
     * down. It never waits, because the reports spread by gossip.
     */
    List<ClusterProblem> clusterProblems();

    /** All nodes known through gossip or the ring, sorted by name. A node that has been silent since this one started is down. */
    List<MemberView> members();

    /** The ring that this node uses, and its ring state. */
    RingState ring();

    /** The keyspaces that this node serves, in order of name. */
    List<KeyspaceSettings> keyspaces();

    /**
     * The source of each keyspace's settings, by keyspace name: a file, the bundle that ships it, or an empty string if the program
     * supplied them.
     */
    Map<String, String> keyspaceSources();

    /**
     * Returns a keyspace for commands or the embedding program; its operations count as the node's own. A bundle should use the
     * {@link Keyspace} service instead, which has per-bundle limits and metrics, and ends its calls when the bundle stops.
     */
    Optional<Keyspace> keyspace(String name);

    /**
     * As {@link #keyspace(String)}, for one part of a program: its callbacks run on threads of their own, so no other part can delay them.
     *
     * @param consumer names the part in errors and problems; use a few fixed names, because each gets its own threads
     */
    Optional<Keyspace> keyspace(String name, String consumer);

    /**
     * Asks each owner of a key, even one that is marked down, what it stores. Nothing is merged, and there is no read repair.
     *
     * @param timeoutMillis the time after which a replica is reported as silent, 1 to 600000
     * @throws IllegalArgumentException if the keyspace does not exist or the key is not 1 to 1024 bytes
     */
    CompletionStage<List<ReplicaHolding>> endpoints(String keyspace, byte[] key, int timeoutMillis);

    /**
     * Asks every known node, including this one and those marked down, for its state and its view of the others. Completes when all have
     * replied, or at the timeout without the silent nodes.
     *
     * @param timeoutMillis how long to wait for replies, 1 to 600000
     */
    CompletionStage<Map<NodeId, NodeOpinion>> opinions(int timeoutMillis);

    /**
     * Asks every node for its settings and statistics, in the same way as {@link #opinions}. A node of an older version may not understand
     * the request; the call then waits for the timeout and omits it.
     *
     * @param timeoutMillis how long to wait for replies, 1 to 600000
     */
    CompletionStage<Map<NodeId, NodeReport>> reports(int timeoutMillis);

    /**
     * Checks the MTU by exchanging a full-size datagram with every other node. The result omits nodes that did not reply to a small one
     * either.
     *
     * @param timeoutMillis the time after which a datagram counts as lost, 1 to 600000
     */
    CompletionStage<Map<NodeId, Reach>> reach(int timeoutMillis);

    /** Statistics of client operations on this node, by keyspace and operation. Operations that were never called are omitted. */
    List<OperationFigures> operations();

    /** Statistics of each bundle that uses a keyspace service, sorted by name and keyspace. */
    List<ClientFigures> clients();

    /**
     * Prepares this node for shutdown: it unregisters the keyspace services, refuses new operations, finishes those in flight, delivers its hints
     * and flushes its memtables. It remains a replica. Completes when the node is ready to stop.
     *
     * @param timeoutMillis the time limit for operations and hinted handoff, without the flush; 1 to 600000
     */
    CompletionStage<DrainStatus> drain(int timeoutMillis);

    /** Serves again after {@link #drain}. */
    void undoDrain();

    /** The progress of {@link #drain}. */
    DrainStatus drainStatus();

    /**
     * Announces that this node is in maintenance and may be down for a while. Other nodes prefer other replicas for reads, its absence is
     * not reported as a fault, and its readiness check fails. It keeps serving. A restart also ends the maintenance.
     *
     * @param millis the duration, up to 30 days; 0 ends the maintenance
     * @throws IllegalArgumentException if the duration is longer
     */
    void announceMaintenance(long millis);

    /** The nodes in maintenance, and for how many more milliseconds. */
    Map<NodeId, Long> maintenance();

    /** What typed maps have discarded on this node, for each keyspace. */
    List<MapLosses> mapLosses();

    /**
     * Counts the calls of this node's clients by key for a time, whether they succeed or not. Nothing is counted outside a sample.
     *
     * @param sampleMillis 1 to 600,000
     * @return up to 20 keys that were used more than once, the hottest first; fails with an {@link OverloadedException} if four samples are running
     */
    CompletionStage<List<HotKey>> hotKeys(int sampleMillis);

    /** The hints that this node stores, by the owner that missed the writes. */
    Map<NodeId, HintStatus> hints();

    /**
     * The hints that this node holds back because tombstones were purged while they waited. Each of their values was either deleted or never
     * delivered, and only the application can know which.
     */
    HintStatus heldHints();

    /**
     * Ends the wait of the {@linkplain #heldHints held hints} in the background.
     *
     * @param replay true delivers them, which restores deleted values too; false drops them, which loses undelivered ones
     */
    void releaseHeldHints(boolean replay);

    /** The progress of the tombstone purge for the keys of which this node is the first owner. */
    TombstoneStatus tombstones();

    /**
     * Waits until all nodes have delivered the hints that they store now. It does not wait for later hints, or for nodes that are down and
     * outside the ring.
     *
     * @param timeoutMillis how long to wait, 1 to 600000
     * @return the nodes that still have such hints at the timeout or did not reply; empty if all were delivered
     */
    CompletionStage<Set<NodeId>> awaitHints(int timeoutMillis);

    /**
     * Deletes all data of a keyspace in the whole cluster, leases included, and frees its disk space. It needs a majority of the voters.
     * Every member must reply, because one that is cut off would go on acknowledging writes, and delete them when it returns. Operations on the
     * keyspace fail for a moment.
     *
     * @return the members that have not confirmed it yet; fails with an {@link IllegalStateException} if nothing was changed, and with an {@link
     *     OutcomeUnknownException} if a member was lost meanwhile
     */
    default CompletionStage<Set<NodeId>> truncate(String keyspace) {
        return truncate(keyspace, Set.of());
    }

    /**
     * As {@link #truncate(String)}, without waiting for some members.
     *
     * @param absent members that may be down or cut off; the writes that they acknowledge until they return are lost
     */
    CompletionStage<Set<NodeId>> truncate(String keyspace, Set<NodeId> absent);

    /** As {@link #truncate(String)}, and no node serves the keyspace afterwards, whatever its configuration says. */
    default CompletionStage<Set<NodeId>> dropKeyspace(String keyspace) {
        return dropKeyspace(keyspace, Set.of());
    }

    /** As {@link #dropKeyspace(String)}, and accepts the loss that {@link #truncate(String, Set)} describes. */
    CompletionStage<Set<NodeId>> dropKeyspace(String keyspace, Set<NodeId> absent);

    /** Releases the name of a dropped keyspace. Nodes that have a file for it define it again, empty. */
    CompletionStage<Set<NodeId>> reuseKeyspace(String keyspace);

    /**
     * Creates a keyspace on every node, including nodes that start later, without a file. It needs a majority of the voters.
     * Repeating the call changes nothing, and a setting that an operator has changed since keeps the operator's value. The exception is a
     * higher {@code maxTtlMillis}, which raises the keyspace's as {@link #changeKeyspace} does.
     * The name of a dropped keyspace can be used at once.
     *
     * @return the members that have not confirmed it yet; fails with an {@link IllegalStateException} if nothing was changed, as when
     *     the keyspace exists with other settings
     */
    CompletionStage<Set<NodeId>> createKeyspace(KeyspaceSettings settings);

    /**
     * As {@link #createKeyspace(KeyspaceSettings)}, with the keys of {@code annulus.keyspace-NAME.cfg}, which include {@code merge},
     * {@code feed} and {@code maxVersionsBehind}.
     *
     * @throws IllegalArgumentException if the name, a key or a value is invalid
     */
    CompletionStage<Set<NodeId>> createKeyspace(String name, Map<String, String> settings);

    /**
     * Changes {@code merge}, {@code feed}, {@code maxVersionsBehind} or {@code maxTtlMillis} of a keyspace on every node, and the other
     * settings on the nodes without a file. Operations on the keyspace wait for a moment. It needs all members. {@code maxTtlMillis} changes
     * only without links. It can rise while the keyspace has data; any other change of it needs an empty keyspace, and no hints on any node.
     * N, R and W are changed through {@link io.annulus.api.ring.Topology}.
     *
     * @param settings keys of {@code annulus.keyspace-NAME.cfg}; the others keep their values
     * @return the members that have not confirmed it yet; fails with an {@link IllegalStateException} or {@link
     *     IllegalArgumentException} if nothing was changed
     */
    CompletionStage<Set<NodeId>> changeKeyspace(String name, Map<String, String> settings);
}
