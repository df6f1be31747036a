package io.annulus.replication;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.replication.node.context.KeyspaceRules;
import io.annulus.replication.node.context.MaxTtl;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.fake.TestMembership;
import io.annulus.simulator.fake.TestRings;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.version.RecordFormat;
import io.annulus.support.config.Values;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/** The request path of one life of a node. */
final class Host {

    final SimulatedNode node;
    final TestMembership membership;
    final TestRings rings;
    final TestMessenger messenger;
    final TestDots dots;
    final MemoryTables memory;
    final Environment environment;
    final Replication replication;
    private final Map<String, CompletableFuture<Keyspace>> keyspaces = new TreeMap<>();
    private final String first;

    Host(
            SimulatedNode node,
            TestRings rings,
            TestMembership membership,
            List<KeyspaceSettings> settings,
            RecordFormat versioning,
            ReplicationConfig config,
            LongSupplier counter) {
        this.node = node;
        this.membership = membership;
        this.rings = rings;
        this.messenger = new TestMessenger(node.messenger());
        this.dots = new TestDots(node.storage().identity().origin(), counter);
        this.memory = new MemoryTables(node);
        StorageEngine storage =
                settings.get(0).name().equals(MemoryTables.KEYSPACE) ? memory.storage() : node.storage();
        this.environment = new Environment(node, messenger, membership, rings, storage, versioning, dots, config);
        this.replication = new Replication(environment);
        replication.start();
        settings.forEach(each -> keyspaces.put(
                each.name(), open(replication, definition(each, "", "")).toCompletableFuture()));
        this.first = settings.get(0).name();
    }

    static CompletionStage<Keyspace> open(Replication node, KeyspaceDefinition definition) {
        return node.openKeyspaces(List.of(definition)).get(0);
    }

    static CompletableFuture<KeyspaceDefinition> configure(Replication node, String instance, Values file) {
        return node.configureKeyspaces(Map.of(instance, file)).thenApply(all -> all.get(instance));
    }

    /** A keyspace without a feed, a TTL or bounded staleness. */
    static KeyspaceDefinition definition(KeyspaceSettings settings, String merge, String source) {
        return new KeyspaceDefinition(settings, new KeyspaceRules(0, 0, false, 0, MaxTtl.NONE), merge, source);
    }

    Keyspace keyspace() {
        return keyspace(first);
    }

    /** Null while it is being opened. */
    Keyspace keyspace(String name) {
        return keyspaces.get(name).getNow(null);
    }

    RequestPath path() {
        return replication.path;
    }

    /** Whether no request, timer or chain of an operation is left. */
    boolean isQuiet() {
        return path().node.requests().size() == 0
                && path().node.inFlight().count() == 0
                && path().writes.isIdle();
    }

    @Override
    public String toString() {
        return node + ": " + path().node.requests().size() + " requests, "
                + path().node.inFlight().count() + " under way, "
                + (path().writes.isIdle() ? "no" : "open") + " writes, "
                + path().hints.status().records() + " hints";
    }
}
