package io.annulus.embedded;

import io.annulus.api.DiscardListener;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.type.MergeFunction;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds an {@link AnnulusConfig}. Each call changes only what it names and keeps every other setting. Of two calls that set the same thing,
 * the later wins. An invalid value throws {@link IllegalArgumentException} and changes nothing. Not thread-safe.
 */
public final class AnnulusConfigBuilder {
    private AnnulusConfig config;

    /** A configuration cannot tell a chosen name from an equal one that follows the address. */
    private boolean isNamed;

    AnnulusConfigBuilder(AnnulusConfig config) {
        this.config = config;
    }

    /** Sets the node's name; see {@link AnnulusConfig#withName}. */
    public AnnulusConfigBuilder name(String name) {
        config = config.withName(name);
        isNamed = true;
        return this;
    }

    /** Sets the host and UDP port at which other nodes reach this one. */
    public AnnulusConfigBuilder address(String host, int port) {
        return use(config.withAddress(host, port));
    }

    /** Sets the seeds; see {@link AnnulusConfig#withSeeds}. */
    public AnnulusConfigBuilder seeds(String... seeds) {
        return use(config.withSeeds(seeds));
    }

    /** Sets the file of the cluster key. */
    public AnnulusConfigBuilder clusterKey(Path file) {
        return use(config.withClusterKey(file));
    }

    /** Sets any key of the {@code .cfg} files, such as {@code rack} or {@code memtable.bytes}; see {@link AnnulusConfig#with(String, String)}. */
    public AnnulusConfigBuilder set(String key, String value) {
        return use(config.with(key, value));
    }

    /** Applies the keys that {@code .cfg} files set; see {@link AnnulusConfig#withFiles}. */
    public AnnulusConfigBuilder files(Path fileOrDirectory) {
        return use(config.withFiles(fileOrDirectory));
    }

    /** Adds a merge function; see {@link AnnulusConfig#withMergeFunction}. */
    public AnnulusConfigBuilder mergeFunction(MergeFunction function) {
        return use(config.withMergeFunction(function));
    }

    /** Adds a listener for writes that a last-write-wins keyspace discards. */
    public AnnulusConfigBuilder discardListener(DiscardListener listener) {
        return use(config.withDiscardListener(listener));
    }

    /** Adds a keyspace, or changes the one of that name. Its keys that the settings cannot hold, such as {@code merge} and {@code feed}, stay. */
    public AnnulusConfigBuilder keyspace(KeyspaceSettings settings) {
        Configuration keys = Components.toKeys(config);
        for (Map.Entry<String, Values> file : keys.instances(KeyspaceKeys.FILE).entrySet()) {
            if (KeyspaceValues.name(file.getKey(), file.getValue()).equals(settings.name())) {
                return use(
                        keys.with(KeyspaceKeys.FILE.name(file.getKey()), KeyspaceValues.of(settings, file.getValue())));
            }
        }
        String pid = KeyspaceKeys.FILE.name(settings.name());
        if (keys.instances(KeyspaceKeys.FILE).containsKey(settings.name())) {
            throw new IllegalArgumentException("Cannot add keyspace '" + settings.name() + "', because " + pid
                    + " configures a keyspace of another name. Rename that file.");
        }
        return use(keys.with(pid, KeyspaceValues.of(settings)));
    }

    /** Removes a keyspace, such as {@code default}, from the configuration. Its data is not deleted. */
    public AnnulusConfigBuilder withoutKeyspace(String name) {
        List<KeyspaceSettings> others = new ArrayList<>(config.keyspaces());
        if (!others.removeIf(keyspace -> keyspace.name().equals(name))) {
            throw new IllegalArgumentException("Cannot remove keyspace '" + name + "', because it is not configured.");
        }
        return use(KeyspaceValues.withKeyspaces(Components.toKeys(config), others));
    }

    /** The configuration so far, which later calls do not change. */
    public AnnulusConfig build() {
        return config;
    }

    private AnnulusConfigBuilder use(Configuration keys) {
        return use(Components.fromKeys(config, Configuration.EMPTY, keys));
    }

    private AnnulusConfigBuilder use(AnnulusConfig changed) {
        boolean isRenamedByAddress =
                !changed.node().endpoint().equals(config.node().endpoint())
                        && AnnulusConfig.isNameOf(
                                changed.node().node(), changed.node().endpoint());
        config = isNamed && isRenamedByAddress
                ? changed.withName(config.node().node().name())
                : changed;
        return this;
    }
}
