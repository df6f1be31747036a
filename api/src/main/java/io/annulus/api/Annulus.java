package io.annulus.api;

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

/** The cluster as this node sees it. One OSGi service per node; any thread. */
@ProviderType
public interface Annulus {

    /**
     * Starts a node in this process, without OSGi; in Karaf take the service instead. Blocks for about a second; the node serves once
     * it has a ring. Closing it ends it.
     *
     * @param config {@code AnnulusConfig.in(directory)} of the module {@code annulus-embedded}
     * @throws RuntimeException when the port, the data directory or the JVM cannot be had; the message names the mend
     */
    static <N extends AutoCloseable> N start(NodeConfig<N> config) {
        return config.start();
    }

    /** How this node fares. */
    NodeStatus status();

    /** What an operator must mend, such as a second node of this name; empty when all is well. */
    List<String> problems();

    /**
     * The same problems with their kind and impact, the worst first. The node serves unless one of them {@linkplain
     * Problem#stopsService stops service}. Like {@link #status} it never waits, so it answers when the event loop or callbacks are stuck.
     */
    default List<Problem> diagnose() {
        return problems().stream()
                .map(message -> Problem.degraded("other", message))
                .toList();
    }

    /** All nodes that this one has heard of, and those that its ring names, in order of name. One that was not heard since this node started is down. */
    List<MemberView> members();

    /** The ring. */
    RingState ring();

    /** The keyspaces that this node serves, in order of name. */
    List<KeyspaceSettings> keyspaces();

    /**
     * Where the settings of each keyspace are written, by its name: a file, or the bundle that brings it along; an empty text where the
     * program itself gave them.
     */
    Map<String, String> keyspaceSources();

    /**
     * A keyspace by name, as commands and the program that started the node use it: its operations are the node's own. A bundle takes the
     * service {@link Keyspace} instead, so that it has limits and figures of its own, and its calls end with it.
     */
    Optional<Keyspace> keyspace(String name);

    /**
     * The same for one part of a program: its callbacks run on threads of their own, so no other part can hold them up.
     *
     * @param consumer names the part in errors and problems; use a few fixed names, because each gets its own threads
     */
    default Optional<Keyspace> keyspace(String name, String consumer) {
        return keyspace(name);
    }

    /**
     * Asks each owner of a key, believed down or not, what it holds itself, without merging or repairing anything.
     *
     * @param timeoutMillis replicas that are silent for so long are reported as silent, 1 to 600000
     * @throws IllegalArgumentException when there is no such keyspace or the key is not 1 to 1024 bytes
     */
    CompletionStage<List<ReplicaHolding>> endpoints(String keyspace, byte[] key, int timeoutMillis);

    /**
     * Asks every node that was heard of, believed down or not, how it fares and whom it believes up; this node is among the
     * answers. Completes once all have answered, or with those that have when the time is over: who is missing was silent.
     *
     * @param timeoutMillis how long to wait for the last, 1 to 600000
     */
    CompletionStage<Map<NodeId, NodeOpinion>> opinions(int timeoutMillis);

    /**
     * Asks every node what it tells of itself, as {@link #opinions} does. Nodes of an older version may not understand the question: they
     * are missing, and the time is waited for.
     *
     * @param timeoutMillis how long to wait for the last, 1 to 600000
     */
    CompletionStage<Map<NodeId, NodeReport>> reports(int timeoutMillis);

    /**
     * Sends a datagram of full size to every other node, and has one sent by it. Who is missing did not answer a small one either.
     *
     * @param timeoutMillis a datagram that has not come by then is taken for lost, 1 to 600000
     */
    CompletionStage<Map<NodeId, Reach>> reach(int timeoutMillis);

    /** How the operations of consumers on this node went, by keyspace and kind; kinds that nobody asked for are left out. */
    List<OperationFigures> operations();

    /** What each bundle does that has taken a keyspace as a service, in order of name and keyspace. */
    List<ClientFigures> clients();

    /**
     * Makes this node ready to be stopped: refuses new operations, ends those under way, withdraws the keyspaces, brings owners what
     * was kept for them, and writes to sorted tables what is in memory. It goes on as a replica. Completes once it is ready.
     *
     * @param timeoutMillis how long operations and what is kept may take, 1 to 600000; writing out what is in memory comes on top
     */
    CompletionStage<DrainStatus> drain(int timeoutMillis);

    /** Serves again after {@link #drain}. */
    void undoDrain();

    /** How far {@link #drain} is. */
    DrainStatus drainStatus();

    /**
     * Tells the cluster that this node is in maintenance, and may be gone for a while: others read from other replicas where they can, its
     * absence is no fault, and it is not ready for clients from outside. It goes on serving as before. Starting it ends the maintenance, too.
     *
     * @param millis for how long, up to 30 days; 0 ends it
     * @throws IllegalArgumentException when it is for longer
     */
    void announceMaintenance(long millis);

    /** The nodes in maintenance, and for how many more milliseconds. */
    Map<NodeId, Long> maintenance();

    /** What typed maps have discarded on this node, for each keyspace. */
    default List<MapLosses> mapLosses() {
        return List.of();
    }

    /** What this node keeps for others that did not take it, by owner. */
    Map<NodeId, HintStatus> hints();

    /**
     * The hints that this node holds back because tombstones were purged while they waited. Each of their values was either deleted or never
     * delivered, and only the application can know which.
     */
    default HintStatus heldHints() {
        return HintStatus.NONE;
    }

    /**
     * Ends the wait of the {@linkplain #heldHints held hints} in the background.
     *
     * @param replay true delivers them, which restores deleted values too; false drops them, which loses undelivered ones
     */
    default void releaseHeldHints(boolean replay) {
        throw new UnsupportedOperationException("This implementation of Annulus holds back no hints.");
    }

    /** What has become of the deletes for whose keys this node is the first owner. */
    TombstoneStatus tombstones();

    /**
     * Waits until everything is delivered that nodes have kept for others up to now; what is kept later is not waited for. Completes with
     * the nodes that still owe something when the time is over, or did not say: with none when all is delivered.
     * Nodes that are down and outside the ring are not waited for.
     *
     * @param timeoutMillis how long to wait, 1 to 600000
     */
    CompletionStage<Set<NodeId>> awaitHints(int timeoutMillis);

    /**
     * Deletes all data of a keyspace in the whole cluster, leases included, and frees its disk space. It needs a majority of the voters and feature
     * level 2. A node that is down or cut off deletes its data when it returns, including what it has
     * acknowledged without a majority meanwhile. Operations on the keyspace fail for a moment.
     *
     * @return the members that have not confirmed it yet; fails with an {@link IllegalStateException} if nothing was changed
     */
    default CompletionStage<Set<NodeId>> truncate(String keyspace) {
        throw new UnsupportedOperationException("This implementation of Annulus cannot truncate keyspaces.");
    }

    /** As {@link #truncate}, and no node serves the keyspace afterwards, whatever its configuration says. */
    default CompletionStage<Set<NodeId>> dropKeyspace(String keyspace) {
        throw new UnsupportedOperationException("This implementation of Annulus cannot drop keyspaces.");
    }

    /** Releases the name of a dropped keyspace. Nodes that have a file for it define it again, empty. */
    default CompletionStage<Set<NodeId>> reuseKeyspace(String keyspace) {
        throw new UnsupportedOperationException("This implementation of Annulus cannot drop keyspaces.");
    }

    /**
     * Creates a keyspace on every node, including nodes that start later, without a file. It needs a majority of the voters and feature
     * level 3. Repeating the call with the same settings changes nothing. The name of a dropped keyspace can be used at once.
     *
     * @return the members that have not confirmed it yet; fails with an {@link IllegalStateException} if nothing was changed, as when
     *     the keyspace exists with other settings
     */
    default CompletionStage<Set<NodeId>> createKeyspace(KeyspaceSettings settings) {
        throw new UnsupportedOperationException("This implementation of Annulus cannot create keyspaces.");
    }

    /**
     * The same with the keys of {@code annulus.keyspace-NAME.cfg}, which include {@code merge}, {@code feed} and {@code maxVersionsBehind}.
     *
     * @throws IllegalArgumentException if the name, a key or a value is invalid
     */
    default CompletionStage<Set<NodeId>> createKeyspace(String name, Map<String, String> settings) {
        throw new UnsupportedOperationException("This implementation of Annulus cannot create keyspaces.");
    }

    /**
     * Changes {@code merge}, {@code feed} or {@code maxVersionsBehind} of a keyspace on every node. For a keyspace from {@link
     * #createKeyspace} it also changes the settings that nodes without a file use. Operations on the keyspace wait for a moment. It
     * needs all members and feature level 3. N, R and W are changed through {@link io.annulus.api.ring.Topology}.
     *
     * @param settings keys of {@code annulus.keyspace-NAME.cfg}; the others keep their values
     * @return the members that have not confirmed it yet; fails with an {@link IllegalStateException} or {@link
     *     IllegalArgumentException} if nothing was changed
     */
    default CompletionStage<Set<NodeId>> changeKeyspace(String name, Map<String, String> settings) {
        throw new UnsupportedOperationException("This implementation of Annulus cannot change keyspaces.");
    }
}
