package io.annulus.support.config.keys;

import io.annulus.support.config.Setting;
import io.annulus.support.config.Values;
import java.util.List;

/** Refuses the settings that contradict {@link NodeKeys#IN_MEMORY}. */
public final class InMemoryRules {

    private InMemoryRules() {}

    static void checkNode(Values node) {
        if (node.get(NodeKeys.IN_MEMORY)) {
            check(node);
        }
    }

    /**
     * Checks any file of a node in memory.
     *
     * @throws IllegalArgumentException naming the file, key and value
     */
    public static void check(Values values) {
        List<Setting<?>> needingDiskOrNetwork = List.of(
                NodeKeys.SEEDS,
                RingKeys.DISPOSABLE_MEMBERS,
                TransportKeys.BIND_ADDRESS,
                RegionsKeys.GATEWAY_PORT,
                BackupKeys.PATH);
        for (Setting<?> setting : needingDiskOrNetwork) {
            if (values.schema().settings().contains(setting)
                    && !values.get(setting).equals(setting.defaultValue())) {
                throw contradiction(values, setting);
            }
        }
        if (values.schema() == NodeKeys.FILE && values.get(NodeKeys.WEIGHT) == 0) {
            throw contradiction(values, NodeKeys.WEIGHT);
        }
    }

    private static IllegalArgumentException contradiction(Values values, Setting<?> setting) {
        return values.invalid(
                setting,
                "contradicts in.memory = true, which runs a single node without files or sockets. Remove one of the two settings.");
    }
}
