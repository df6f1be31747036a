package io.annulus.embedded;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.runtime.NodeSettingsParser;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.NodeKeys;
import io.annulus.support.config.keys.TransportKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Keeps the typed components of an {@link AnnulusConfig} and its settings by key in step, so that the later of two calls wins. */
final class Components {

    private Components() {}

    /** All settings by key, with those of the node and the keyspaces as the components say. */
    static Configuration toKeys(AnnulusConfig config) {
        Configuration keys = Extended.extrasOf(config.keyspaces()).configuration();
        return KeyspaceValues.withKeyspaces(keys, config.keyspaces())
                .with(NodeKeys.FILE.pid(), withNode(keys.values(NodeKeys.FILE), config.node()));
    }

    /** Values that agree with the component stay as they were written, with their place in a file. */
    private static Values withNode(Values values, NodeSettings node) {
        Endpoint address = node.endpoint();
        Values all = set(values, NodeKeys.HOST, address.host(), address.host());
        all = set(all, NodeKeys.PORT, address.port(), Integer.toString(address.port()));
        all = set(all, NodeKeys.RACK, node.rack(), node.rack());
        all = set(all, NodeKeys.WEIGHT, node.weight(), Integer.toString(node.weight()));
        String seeds = node.seeds().stream().map(Endpoint::toString).collect(Collectors.joining(","));
        all = set(all, NodeKeys.SEEDS, node.seeds(), seeds);
        Path directory = node.dataDirectory();
        all = set(all, NodeKeys.DATA_DIRECTORY, Optional.of(directory), directory.toString());
        Optional<String> name = Optional.of(node.node().name());
        boolean isDerived = !all.get(NodeKeys.NAME).equals(name) && AnnulusConfig.isNameOf(node.node(), address);
        return isDerived ? set(all, NodeKeys.NAME, Optional.empty(), "") : set(all, NodeKeys.NAME, name, name.get());
    }

    private static <T> Values set(Values values, Setting<T> setting, T value, String text) {
        return values.get(setting).equals(value) ? values : values.with(setting, text);
    }

    /**
     * The configuration after a change by key.
     *
     * @param changed only the keys that this change has set
     * @param all the result of the change
     */
    static AnnulusConfig fromKeys(AnnulusConfig config, Configuration changed, Configuration all) {
        Values node = all.values(NodeKeys.FILE).validated();
        Path directory = node.get(NodeKeys.DATA_DIRECTORY)
                .orElse(config.node().dataDirectory())
                .toAbsolutePath()
                .normalize();
        Values transport = changed.values(TransportKeys.FILE);
        List<KeyspaceSettings> keyspaces = KeyspaceValues.settings(all);
        Extended.Extras extras = config.extras().with(all);
        if (changed.values(NodeKeys.FILE).isSet(NodeKeys.DATA_DIRECTORY)) {
            extras = extras.with(extras.source().namingDirectory());
        }
        return new AnnulusConfig(
                NodeSettingsParser.configured(node, directory),
                transport.get(TransportKeys.KEY_FILE).or(config::clusterKey),
                new Extended(keyspaces, extras),
                config.limits().with(changed));
    }
}
