package io.annulus.testkit;

import io.annulus.api.DiscardListener;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.type.MergeFunction;
import io.annulus.api.type.MergeLaws;
import io.annulus.support.config.ConfigFile;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.support.config.system.DiskFiles;
import io.annulus.testkit.wiring.Wiring;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The settings and extensions of every node of a {@link TestCluster}. Immutable.
 *
 * <p>Every key of the {@code .cfg} files is accepted and validated, so that a test can load its production files. The disk, the network
 * and the threads are simulated. Therefore {@code annulus.storage} and {@code annulus.transport} have no effect, and of {@code
 * annulus.node} only {@code clock.drift.limit.millis} has. Unless {@code readmit.seconds} is set, it is 0.
 */
public final class NodeSetup {

    private static final NodeSetup DEFAULTS = new NodeSetup(List.of(), List.of(), List.of());

    /** Applied on top of the cluster's keyspaces, which are known only at the start. */
    private final List<UnaryOperator<Configuration>> changes;

    private final List<MergeFunction> mergeFunctions;
    private final List<DiscardListener> listeners;

    private NodeSetup(
            List<UnaryOperator<Configuration>> changes,
            List<MergeFunction> mergeFunctions,
            List<DiscardListener> listeners) {
        this.changes = changes;
        this.mergeFunctions = mergeFunctions;
        this.listeners = listeners;
    }

    public static NodeSetup defaults() {
        return DEFAULTS;
    }

    /**
     * Sets a key, such as {@code down.millis} or {@code annulus.keyspace-carts/merge}. Setting a key of a keyspace creates it.
     *
     * @throws IllegalArgumentException if the key is unknown or the value is invalid
     */
    public NodeSetup with(String key, String value) {
        return changed(configuration -> configuration.with(key, value));
    }

    /** Applies a {@code .cfg} file, a bundle's {@code .json} file, or all {@code annulus.*.cfg} files of a directory. They are read now. */
    public NodeSetup withFiles(Path fileOrDirectory) {
        List<ConfigFile> files = Declarations.isJson(fileOrDirectory)
                ? Declarations.read(fileOrDirectory)
                : DiskFiles.readAll(fileOrDirectory);
        return changed(configuration -> configuration.with(files));
    }

    /** Applies the keyspaces and settings that the Maven project under test declares in {@code OSGI-INF/configurator}. They are read now. */
    public NodeSetup withProjectBundle() {
        List<ConfigFile> files = Declarations.ofBundle(Path.of("target/classes"));
        return changed(configuration -> configuration.with(files));
    }

    /**
     * Registers a function that keyspaces can name as their {@code merge}.
     *
     * @throws IllegalArgumentException if it breaks a law of {@link MergeLaws}
     */
    public NodeSetup withMergeFunction(MergeFunction function) {
        MergeLaws.check(function);
        return new NodeSetup(changes, plus(mergeFunctions, function), listeners);
    }

    /** Registers a listener for writes that a last-write-wins keyspace discards. */
    public NodeSetup withDiscardListener(DiscardListener listener) {
        return new NodeSetup(changes, mergeFunctions, plus(listeners, listener));
    }

    private NodeSetup changed(UnaryOperator<Configuration> change) {
        // Fails here, where the mistake is, rather than at the start.
        change.apply(Configuration.EMPTY);
        return new NodeSetup(plus(changes, change), mergeFunctions, listeners);
    }

    private static <T> List<T> plus(List<T> list, T element) {
        return Stream.concat(list.stream(), Stream.of(Objects.requireNonNull(element)))
                .toList();
    }

    Wiring wiring(List<KeyspaceSettings> keyspaces) {
        Configuration configuration = KeyspaceValues.withKeyspaces(Configuration.EMPTY, keyspaces);
        for (UnaryOperator<Configuration> change : changes) {
            configuration = change.apply(configuration);
        }
        configuration
                .files()
                .values()
                .forEach(values ->
                        values.validated().requireNoDoubts("The test cluster does not start until that is corrected."));
        return new Wiring(configuration, mergeFunctions, listeners);
    }
}
