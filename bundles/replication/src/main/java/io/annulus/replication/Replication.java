package io.annulus.replication;

import io.annulus.api.Annulus;
import io.annulus.api.Client;
import io.annulus.api.ClientLimits;
import io.annulus.api.DiscardListener;
import io.annulus.api.DrainStatus;
import io.annulus.api.Keyspace;
import io.annulus.api.type.MergeFunction;
import io.annulus.api.type.MergeLaws;
import io.annulus.replication.admin.Drain;
import io.annulus.replication.admin.StoreAnnulus;
import io.annulus.replication.keyspace.StoreKeyspace;
import io.annulus.replication.keyspace.operation.MergeFunctions;
import io.annulus.replication.node.client.Clients;
import io.annulus.replication.node.client.StoreStage;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.schema.Definition;
import io.annulus.replication.schema.KeyspaceSchema;
import io.annulus.spi.health.Callbacks;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.region.RegionHost;
import io.annulus.spi.repair.StaleRecords;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.ClientKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The request path of one node. Create, start and close it on the event loop; keyspaces are opened and closed from any thread.
 */
public final class Replication {

    private final Environment environment;
    final RequestPath path;
    private final NodeContext node;
    private final StoreAnnulus annulus;
    private final MergeFunctions merges = new MergeFunctions();
    private final KeyspaceModes modes;
    private final KeyspaceHistories histories;

    private final OpenKeyspaces keyspaces;

    public Replication(Environment environment) {
        this.environment = environment;
        this.path = new RequestPath(environment);
        this.node = path.node;
        this.annulus = path.annulus;
        this.modes = new KeyspaceModes(environment.storage().system());
        this.histories = new KeyspaceHistories(environment.storage().system(), modes::modeOf, modes::isOfAProgram);
        annulus.connect(
                path.generations,
                keyspace -> modes.modeOf(keyspace).isPresent()
                        || Definition.of(node.ring().agreed(), keyspace).isPresent());
        histories.recorded().forEach((keyspace, values) -> path.used.inherit(keyspace, KeyspaceSchema.of(values)));
        this.keyspaces = new OpenKeyspaces(environment, path, modes, merges);
    }

    /** Begins to handle messages and to replay hints. */
    public void start() {
        if (environment.rings().awaitsRaise()) {
            path.used.keepUntilAdopted();
        }
        path.start();
        keyspaces.start(path.routes);
    }

    /** What the links to other regions need. */
    public RegionHost regionHost() {
        return path.regionHost;
    }

    /** What repair needs to keep purged values out. */
    public StaleRecords staleRecords() {
        return path.newStaleRecords();
    }

    /** The cluster's face. */
    public Annulus annulus() {
        return annulus;
    }

    /**
     * Reads the configurations of keyspaces in the light of their histories on this node, and records the results in one write. Any thread.
     *
     * @param files by the NAME in their names, as is the result, which keeps their order
     * @return completes on the event loop; fails with {@link IllegalArgumentException} if a configuration is refused
     */
    public CompletableFuture<Map<String, KeyspaceDefinition>> configureKeyspaces(Map<String, Values> files) {
        return CompletableFuture.supplyAsync(() -> apply(files), node.loop()::execute)
                .thenComposeAsync(this::record, node.loop()::execute);
    }

    private Map<String, KeyspaceDefinition> apply(Map<String, Values> files) {
        Map<String, KeyspaceDefinition> all = new LinkedHashMap<>();
        files.forEach((instance, values) -> all.put(instance, histories.apply(instance, values)));
        return all;
    }

    /** A file that is not obeyed for its mode, or refused as a duplicate, must not rewrite the history. */
    private CompletableFuture<Map<String, KeyspaceDefinition>> record(Map<String, KeyspaceDefinition> all) {
        Map<String, KeyspaceDefinition> obeyed = new HashMap<>();
        Set<String> names = new HashSet<>();
        all.forEach((instance, keyspace) -> {
            String name = keyspace.settings().name();
            boolean isRefused = modes.objectionTo(keyspace).isPresent() && !modes.mayChange(name, node);
            boolean isDuplicate =
                    !names.add(name) || keyspaces.hasFile(name) && histories.isOfAnotherFile(name, instance);
            if (!isRefused && !isDuplicate) {
                obeyed.put(instance, keyspace);
            }
        });
        return histories.record(obeyed).thenApply(recorded -> {
            all.putAll(recorded);
            return all;
        });
    }

    /**
     * Opens keyspaces with this node's configuration of them. The ring's definitions override that; the node proposes the missing ones in
     * one vote, and operations wait for it. A stage completes without waiting for other nodes. It fails with {@link
     * IllegalArgumentException} when its keyspace is configured twice, or certainly has records of another mode.
     */
    public List<CompletionStage<Keyspace>> openKeyspaces(List<KeyspaceDefinition> definitions) {
        List<CompletionStage<Keyspace>> stages = new ArrayList<>();
        List<Runnable> openings = new ArrayList<>();
        for (KeyspaceDefinition definition : definitions) {
            StoreStage<Keyspace> stage = new StoreStage<>(environment.runtime().callbacksOf(Callbacks.NODE));
            stages.add(stage);
            openings.add(() -> keyspaces.open(definition, Completion.of(stage::deliver, stage::deliverFailure)));
        }
        node.loop().execute(() -> keyspaces.together(() -> openings.forEach(Runnable::run)));
        return stages;
    }

    /**
     * Replaces this node's configuration of a keyspace while its handles, operations and watches go on. Any thread.
     *
     * @param served as {@link #openKeyspaces} gave it
     * @return completes on the event loop; false, with nothing changed, when the keyspace is closed, or its name or mode differs
     */
    public CompletableFuture<Boolean> retuneKeyspace(Keyspace served, KeyspaceDefinition next) {
        return CompletableFuture.supplyAsync(() -> keyspaces.retune(served, next), node.loop()::execute);
    }

    /** Whether no keyspace waits for its definition or for the disk. Event loop only. */
    public boolean areKeyspacesOpen() {
        return keyspaces.areOpen();
    }

    /**
     * Whether the ring may be about to follow an edit that a starting program relies on: another mode, or any edit on the only member.
     * Event loop only.
     */
    public boolean isFollowingFiles() {
        return keyspaces.isFollowingFiles();
    }

    /** The handles of the keyspaces that are open and not dropped, by name. They may still wait for their definitions. Any thread. */
    public Map<String, Keyspace> liveKeyspaces() {
        AgreedValues agreed = node.ring().agreed();
        Map<String, Keyspace> live = new LinkedHashMap<>();
        for (String name : annulus.keyspaceSources().keySet()) {
            if (!Generation.of(agreed, name).isDropped()) {
                annulus.keyspace(name).ifPresent(handle -> live.put(name, handle));
            }
        }
        return live;
    }

    /**
     * Waits, without a time limit, until enough members have answered for a keyspace. Any thread.
     *
     * @return completes on the event loop; false if the keyspace or the node has closed first. Cancel it to end the wait.
     */
    public CompletableFuture<Boolean> awaitQuorum(String keyspace) {
        return annulus.servingMembers().awaitQuorum(keyspace);
    }

    /** Calls a listener on the event loop when the ring or a keyspace may have changed. Any thread. */
    public Cancellable listenKeyspaces(Runnable listener) {
        return keyspaces.listen(listener);
    }

    /**
     * Takes a merge function into use, from any thread.
     *
     * @throws IllegalArgumentException when it breaks a law of merging: it is not used then
     */
    public void offer(MergeFunction function) {
        MergeLaws.check(function);
        node.loop().execute(() -> merges.add(function));
    }

    /** Uses a merge function no more, from any thread; reads return siblings then. */
    public void withdraw(MergeFunction function) {
        node.loop().execute(() -> merges.remove(function));
    }

    /** Tells a listener of each value that is written through this node, acknowledged and discarded; any thread. */
    public void listen(DiscardListener listener) {
        path.discards.add(listener);
    }

    /** Tells a listener no more; any thread. */
    public void unlisten(DiscardListener listener) {
        path.discards.remove(listener);
    }

    /**
     * A handle of a keyspace for one more consumer. Consumers share what the node can do in equal parts, as far as they need it.
     * Any thread.
     *
     * @param served as {@link #openKeyspaces} gave it
     */
    public Keyspace newHandle(Keyspace served, Client client) {
        return ((StoreKeyspace) served).another(client);
    }

    /**
     * The consumer of a handle is gone: calls of it are refused from now on, and what is under way has half a second to end by itself; then
     * its stages fail as unknown, or as closed where nothing can have changed. Any thread.
     *
     * @param handle as {@link #newHandle} gave it
     * @return completes on the event loop, once the stages of the consumer have been handed to the executor of callbacks
     */
    public CompletableFuture<Keyspace> closeHandle(Keyspace handle) {
        CompletableFuture<Keyspace> closed = new CompletableFuture<>();
        ((StoreKeyspace) handle).close(() -> closed.complete(handle));
        return closed;
    }

    /** Reports a problem if a registered singleton does not run, until the result is cancelled once. Any thread. */
    public Cancellable expectSingleton(String keyspace, String name) {
        return path.leases.singletons().expect(keyspace, name);
    }

    /** Has each drain withdraw these services before it refuses calls, until the result is cancelled. Any thread. */
    public Cancellable withdrawOnDrain(Drain.Services services) {
        return path.drain.include(services);
    }

    /**
     * Bounds what a consumer may ask for. Any thread.
     *
     * @param name symbolic name of a bundle, or {@link Clients#EACH}
     * @return takes these bounds back; what was said before holds again
     */
    public Cancellable limit(String name, ClientLimits limits) {
        return path.clients.limit(name, limits);
    }

    /** The same, as a configuration {@code annulus.client-NAME} says. */
    public Cancellable limit(Values client) {
        return limit(
                client.get(ClientKeys.BUNDLE),
                new ClientLimits(
                        client.get(ClientKeys.OPERATIONS),
                        client.get(ClientKeys.BYTES),
                        client.get(ClientKeys.PER_SECOND)));
    }

    /** Withdraws this node's configuration of a keyspace. The node goes on serving it if the ring defines it; its data stays. */
    public CompletionStage<String> closeKeyspace(String name) {
        StoreStage<String> stage = new StoreStage<>(environment.runtime().callbacksOf(Callbacks.NODE));
        node.loop().execute(() -> {
            keyspaces.close(name);
            stage.deliver(name);
        });
        return stage;
    }

    /**
     * Drains the node before {@link #close}. Unlike after {@link Annulus#drain}, callers are told that the node is stopping, and it
     * cannot be undone. Any thread.
     */
    public CompletionStage<DrainStatus> drainToStop(int timeoutMillis) {
        return annulus.stop(timeoutMillis);
    }

    /** Stops at once, whether {@link Annulus#drain} came before or not: operations under way end with an error, and hints are kept for what is not known to have arrived. */
    public void close() {
        path.close();
    }
}
