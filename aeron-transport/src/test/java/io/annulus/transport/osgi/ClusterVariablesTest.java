package io.annulus.transport.osgi;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.support.config.ConfigFile;
import io.annulus.support.config.Environment;
import io.annulus.support.config.History;
import io.annulus.support.config.keys.TransportKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterVariablesTest {

    private static final History NEW = new History(Map.of(), false);
    private static final History EXISTING =
            new History(Map.of("cluster.name", TransportKeys.CLUSTER_NAME.defaultText()), true);

    private final Map<String, String> variables = new HashMap<>();

    @TempDir
    Path etc;

    @Test
    void aVariableDoesNotMoveANodeToAnotherCluster() throws IOException {
        variables.put("env:ANNULUS_TRANSPORT_CLUSTER_NAME", "east");

        assertRefused("belongs to the cluster");
        check(NEW, Map.of());
        check(new History(Map.of("cluster.name", "east"), true), Map.of());
        check(EXISTING, Map.of("cluster.name", "east"));
    }

    @Test
    void aVariableDoesNotReplaceTheKeyInUse() throws IOException {
        Path secret = etc.resolve("secret");
        variables.put("env:ANNULUS_TRANSPORT_KEY_FILE", secret.toString());
        check(EXISTING, Map.of());
        Files.writeString(etc.resolve("annulus.key"), "one");

        assertRefused("uses the cluster key in");
        Files.writeString(secret, "other");
        assertRefused("uses the cluster key in");
        check(new History(Map.of("key.file", secret.toString()), true), Map.of());
        Files.writeString(secret, "one");
        check(EXISTING, Map.of());
    }

    private void assertRefused(String reason) {
        String message = assertThrows(IllegalArgumentException.class, () -> check(EXISTING, Map.of()))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    private void check(History history, Map<String, String> properties) throws IOException {
        String pid = TransportKeys.FILE.pid();
        ClusterVariables.check(
                new Environment(name -> Optional.ofNullable(variables.get(name)))
                        .apply(TransportKeys.FILE, pid, ConfigFile.missing(pid), properties),
                history,
                etc.resolve("annulus.key"));
    }
}
