package io.annulus.itests.compatibility;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.NodeLimits;
import io.annulus.itests.compatibility.osgi.Overrides;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import io.annulus.shell.setting.Change;
import io.annulus.shell.setting.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings of the embedded node that these tests examine. */
final class SingleNode {
    private static final int PATIENCE_MILLIS = 60_000;

    private SingleNode() {}

    /** Has the causal keyspace {@code default} and the linearizable keyspace {@code locks}. */
    static LocalNode start(Path directory) throws IOException, InterruptedException {
        return LocalCluster.in(directory, 1)
                .node(0)
                .in(directory)
                .set("annulus.node/name", "self")
                .set("seeds", "")
                .start(SingleNode::adjust)
                .awaitServing();
    }

    private static AnnulusConfig adjust(AnnulusConfig config) {
        return config.withKeyspaces(
                        new KeyspaceSettings(
                                "default",
                                KeyspaceMode.CAUSAL,
                                3,
                                2,
                                2,
                                true,
                                PATIENCE_MILLIS,
                                1024,
                                8,
                                KeyspaceSettings.of("default", KeyspaceMode.CAUSAL, 3)
                                        .storage()),
                        KeyspaceSettings.ofLinearizable("locks", 3))
                .withLimits(NodeLimits.defaults().withMemory(8 << 20, 8 << 20));
    }

    /** In Karaf these come from ConfigurationAdmin. */
    static Settings changedSettings() {
        return Overrides.proxy(Settings.class, (self, method, arguments) -> switch (method.getName()) {
            case "names" -> List.of("annulus.node");
            case "of" -> Optional.of(Change.with(Map.of("weight", "1"), "weight", "2", 1));
            case "nowMillis" -> 0L;
            default -> throw new UnsupportedOperationException(method.toString());
        });
    }
}
