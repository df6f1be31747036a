package io.annulus.embedded;

import io.annulus.api.DiscardListener;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.NodeConfig;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.type.MergeFunction;
import io.annulus.api.type.MergeLaws;
import io.annulus.runtime.NodeSettingsParser;
import io.annulus.runtime.system.SystemTime;
import io.annulus.support.config.Addresses;
import io.annulus.support.config.ConfigFile;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.keys.KeyspaceKeys;
import io.annulus.support.config.keys.NodeKeys;
import io.annulus.support.config.keys.TransportKeys;
import io.annulus.support.config.system.DiskFiles;
import io.annulus.transport.aeron.KeyFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The configuration of an embedded node. {@link #in} needs only a directory, and has the defaults of the Karaf feature: a single-node
 * cluster on 127.0.0.1:7800 with the keyspace {@code default}. It is immutable, so each {@code with} method returns a copy.
 * {@link #with(String, String)} and {@link #withFiles} cover every setting of the {@code .cfg} files. If two calls set the same thing, the
 * later wins.
 *
 * <p>To change a part of a configuration, use {@link #toBuilder}. The constructor keeps the settings by key, the merge functions and the
 * listeners only if it gets {@link #keyspaces()} unchanged.
 *
 * @param node the name, address, rack, weight, seeds and data directory
 * @param clusterKey the file of the cluster key, the same on all nodes; without one, the node binds only to loopback addresses, and
 *     reaches only nodes of the same user
 * @param keyspaces the keyspaces to open at the start, the same on all nodes
 * @param limits the memory and disk limits
 */
public record AnnulusConfig(
        NodeSettings node, Optional<Path> clusterKey, List<KeyspaceSettings> keyspaces, NodeLimits limits)
        implements NodeConfig<AnnulusNode> {

    /** The default address of a node. */
    public static final Endpoint DEFAULT_ENDPOINT =
            new Endpoint(NodeKeys.HOST.defaultValue(), NodeKeys.PORT.defaultValue());

    private static final String KEY_FILE = "annulus.key";

    public AnnulusConfig {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(clusterKey, "clusterKey");
        keyspaces = new Extended(keyspaces, Extended.extrasOf(keyspaces));
        Objects.requireNonNull(limits, "limits");
    }

    /** The default configuration. The node needs the data directory for itself, and creates it if necessary. */
    public static AnnulusConfig in(Path dataDirectory) {
        return of(new NodeSettings(
                nameOf(DEFAULT_ENDPOINT),
                DEFAULT_ENDPOINT,
                NodeKeys.RACK.defaultValue(),
                NodeKeys.WEIGHT.defaultValue(),
                List.of(),
                dataDirectory.toAbsolutePath().normalize()));
    }

    /** The default configuration for a node with the given identity. */
    public static AnnulusConfig of(NodeSettings node) {
        return new AnnulusConfig(
                node,
                Optional.empty(),
                List.of(KeyspaceSettings.of("default", KeyspaceMode.CAUSAL, 3)),
                NodeLimits.defaults());
    }

    /** A builder that begins with the defaults of {@link #in}. */
    public static AnnulusConfigBuilder builder(Path dataDirectory) {
        return in(dataDirectory).toBuilder();
    }

    /** A builder that begins with everything in this configuration. */
    public AnnulusConfigBuilder toBuilder() {
        return new AnnulusConfigBuilder(this);
    }

    /**
     * Sets the name, which must be unique in the cluster and cannot change once the node has data. The default is derived from its first
     * host and port.
     */
    public AnnulusConfig withName(String name) {
        return with(new NodeId(name), node.endpoint(), node.rack(), node.seeds());
    }

    /**
     * Sets the advertised address.
     *
     * @param host the host at which other nodes reach this one
     * @param port the UDP port, 1 to 65535
     */
    public AnnulusConfig withAddress(String host, int port) {
        Endpoint endpoint = new Endpoint(host, port);
        boolean named = !isNameOf(node.node(), node.endpoint());
        return with(named ? node.node() : nameOf(endpoint), endpoint, node.rack(), node.seeds());
    }

    /** Sets the failure domain. Replicas go to different racks if there are enough; {@code zone/rack} also names a zone. */
    public AnnulusConfig withRack(String rack) {
        return with(node.node(), node.endpoint(), rack, node.seeds());
    }

    /**
     * Sets the seeds. For a new cluster, list all initial members including this node, identically on each. A node that joins later lists
     * any members.
     *
     * @param seeds each as {@code host:port}, or as {@code host} for port 7800
     */
    public AnnulusConfig withSeeds(String... seeds) {
        return with(
                node.node(),
                node.endpoint(),
                node.rack(),
                Arrays.stream(seeds)
                        .map(seed -> Addresses.endpoint(seed.strip(), Addresses.DEFAULT_PORT))
                        .toList());
    }

    /** Sets the file of the cluster key, from {@code kv:cluster-key} or {@link #createClusterKey}. */
    public AnnulusConfig withClusterKey(Path file) {
        return new AnnulusConfig(node, Optional.of(file), keyspaces, limits);
    }

    /** Replaces all configured keyspaces, including their settings by key. */
    public AnnulusConfig withKeyspaces(KeyspaceSettings... settings) {
        Extended.Extras extras = extras().with(extras().configuration().without(KeyspaceKeys.FILE));
        return new AnnulusConfig(node, clusterKey, new Extended(List.of(settings), extras), limits);
    }

    /** Sets the memory and disk limits. */
    public AnnulusConfig withLimits(NodeLimits other) {
        return new AnnulusConfig(node, clusterKey, keyspaces, other);
    }

    /**
     * Sets any key of the {@code .cfg} files. Values may have units, as in {@code with("memtable.bytes", "16MB")}.
     *
     * @param key such as {@code cluster.name}; a key of a keyspace or a client needs its file, as in {@code
     *     annulus.keyspace-carts/copies}, and creates that keyspace if there is none; raise {@code copies} before the quorums
     * @throws IllegalArgumentException if the key is unknown or the value is invalid
     */
    public AnnulusConfig with(String key, String value) {
        return changed(configuration -> configuration.with(key, value));
    }

    /**
     * As {@link #with(String, String)}, with the file as a separate argument.
     *
     * @param pid the name of the file without {@code .cfg}, such as {@code annulus.keyspace-carts}
     */
    public AnnulusConfig with(String pid, String key, String value) {
        return with(pid + "/" + key, value);
    }

    /**
     * Applies the keys that a {@code .cfg} file sets, or all {@code annulus.*.cfg} files of a directory such as Karaf's {@code etc}. The
     * files are read now. As in Karaf, a directory's {@code annulus.key} is the cluster key unless another is set.
     *
     * @throws IllegalArgumentException naming file, key and value, if a value is invalid or nothing reads a file of that name
     * @throws UncheckedIOException if a file cannot be read
     */
    public AnnulusConfig withFiles(Path fileOrDirectory) {
        List<ConfigFile> files = DiskFiles.readAll(fileOrDirectory);
        AnnulusConfig loaded = with(extras().with(extras().source().withFiles(fileOrDirectory)))
                .changed(configuration -> configuration.with(files));
        Path key = fileOrDirectory.resolve(KEY_FILE);
        return loaded.clusterKey.isEmpty() && Files.exists(key) ? loaded.withClusterKey(key) : loaded;
    }

    /**
     * Names the application, for a program that takes {@code data.directory} from its own settings. If that key is not set, the node then
     * refuses the directory of {@link #in} while the application has its data in another one.
     */
    public AnnulusConfig withApplication(String name) {
        return with(extras().with(extras().source().withApplication(Objects.requireNonNull(name, "name"))));
    }

    /**
     * Registers a function that keyspaces can name as their {@code merge}. Register it on every node.
     *
     * @throws IllegalArgumentException if it breaks a law of {@link MergeLaws}
     */
    public AnnulusConfig withMergeFunction(MergeFunction function) {
        MergeLaws.check(function);
        Extended.Extras now = extras();
        return with(new Extended.Extras(
                now.configuration(), plus(now.mergeFunctions(), function), now.listeners(), now.source()));
    }

    /** Registers a listener for writes through this node that a last-write-wins keyspace discards. */
    public AnnulusConfig withDiscardListener(DiscardListener listener) {
        Extended.Extras now = extras();
        return with(new Extended.Extras(
                now.configuration(), now.mergeFunctions(), plus(now.listeners(), listener), now.source()));
    }

    private static <T> List<T> plus(List<T> list, T element) {
        return Stream.concat(list.stream(), Stream.of(Objects.requireNonNull(element)))
                .toList();
    }

    private AnnulusConfig changed(UnaryOperator<Configuration> change) {
        return Components.fromKeys(this, change.apply(Configuration.EMPTY), change.apply(Components.toKeys(this)));
    }

    private AnnulusConfig with(Extended.Extras extras) {
        return new AnnulusConfig(node, clusterKey, new Extended(keyspaces, extras), limits);
    }

    Extended.Extras extras() {
        return Extended.extrasOf(keyspaces);
    }

    /**
     * Creates a cluster key file; copy it to every node. Anyone who has it can read and change all data.
     *
     * @throws UncheckedIOException if the file exists or cannot be written
     */
    public static void createClusterKey(Path file) {
        try {
            KeyFile keys = new KeyFile(file);
            if (!keys.read().isEmpty()) {
                throw new IOException("there is a cluster key in " + keys.path() + " already");
            }
            keys.renew();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Starts the node; see {@link io.annulus.api.Annulus#start}. */
    @Override
    public AnnulusNode start() {
        return AnnulusNode.start(this, new SystemTime());
    }

    /**
     * Listens on another local address than the one that {@link #withAddress} advertises, as behind NAT or a published port. It sets
     * {@code bind.address}.
     *
     * @param host an address of this machine, or {@code 0.0.0.0} for all; any but a loopback address needs a cluster key
     * @param port UDP port, 1 to 65535
     */
    public NodeConfig<AnnulusNode> boundTo(String host, int port) {
        return with(TransportKeys.BIND_ADDRESS.key(), new Endpoint(host, port).toString());
    }

    private AnnulusConfig with(NodeId name, Endpoint endpoint, String rack, List<Endpoint> seeds) {
        NodeSettings other = new NodeSettings(name, endpoint, rack, node.weight(), seeds, node.dataDirectory());
        return new AnnulusConfig(other, clusterKey, keyspaces, limits);
    }

    /** The default name of a node with this address. */
    public static NodeId nameOf(Endpoint endpoint) {
        return new NodeId(NodeSettingsParser.nameOf(endpoint));
    }

    static boolean isNameOf(NodeId name, Endpoint endpoint) {
        return name.name().equals(NodeSettingsParser.nameOf(endpoint));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AnnulusConfig config && parts().equals(config.parts());
    }

    @Override
    public int hashCode() {
        return parts().hashCode();
    }

    private List<?> parts() {
        return List.of(node, clusterKey, keyspaces, limits, extras().with(SettingsSource.NONE));
    }
}
