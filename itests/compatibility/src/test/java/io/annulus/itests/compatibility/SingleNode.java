package io.annulus.itests.compatibility;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.NodeLimits;
import io.annulus.itests.compatibility.osgi.Overrides;
import io.annulus.shell.setting.Change;
import io.annulus.shell.setting.Settings;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings of the embedded node that these tests examine. */
final class SingleNode {
    private static final int PATIENCE_MILLIS = 60_000;

    private SingleNode() {}

    /** Has the causal keyspace {@code default} and the linearizable keyspace {@code locks}. */
    static AnnulusConfig config(Path directory) throws IOException {
        int port;
        try (DatagramSocket free = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        return AnnulusConfig.in(directory)
                .withName("self")
                .withAddress("127.0.0.1", port)
                .withKeyspaces(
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
