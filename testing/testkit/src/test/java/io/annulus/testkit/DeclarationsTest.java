package io.annulus.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclarationsTest {

    @TempDir
    Path folder;

    @Test
    void aBundlesFileCreatesItsKeyspaces() throws IOException {
        Path file = Files.writeString(folder.resolve("annulus.json"), """
                {
                  ":configurator:resource-version": 1,
                  // Not for Annulus.
                  "org.example.shop": { "ports": [1, 2], "limits": { "most": 3 } },
                  "annulus.keyspace~stock": { "mode": "linearizable", "copies:Integer": 1, ":configurator:ranking": 2 },
                  "annulus.keyspace~old-carts": {}
                }
                """);

        try (TestCluster cluster =
                TestCluster.start(1, List.of(), 1, NodeSetup.defaults().withFiles(file))) {
            KeyspaceSettings stock = cluster.keyspace("stock").settings();
            assertEquals(KeyspaceMode.LINEARIZABLE, stock.mode());
            assertEquals(1, stock.copies());
            assertEquals(
                    KeyspaceMode.CAUSAL,
                    cluster.keyspace("old-carts").settings().mode());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"annulus.keyspace-a\": {}} | Write annulus.keyspace~a",
                "{\"annulus.keyspce~a\": {}} | Did you mean",
                "{\"annulus.keyspace~a\": {\"copise\": 3}} | copise",
                "{\"annulus.keyspace~a\": {\"copies\": \"many\"}} | many",
                "{\"annulus.keyspace~a\": {\"copies\": [3]}} | copies is not a string",
                "{\"annulus.keyspace~a\": 3} | not a JSON object",
                "{\"annulus.keyspace~a\": { | not valid JSON"
            })
    void aMistakeIsNamed(String json, String expected) throws IOException {
        Path file = Files.writeString(folder.resolve("annulus.json"), json);

        String message = assertThrows(
                        IllegalArgumentException.class,
                        () -> NodeSetup.defaults().withFiles(file).wiring(List.of()))
                .getMessage();

        assertTrue(message.contains(expected), message);
    }

    @Test
    void aBundleMayDeclareNothingButMustExist() {
        assertEquals(List.of(), Declarations.ofBundle(folder));
        assertThrows(IllegalArgumentException.class, () -> Declarations.ofBundle(folder.resolve("missing")));
    }
}
