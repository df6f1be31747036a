package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.Endpoint;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AnnulusConfigTest {

    private final AnnulusConfig config = AnnulusConfig.in(Path.of("data"));

    @Test
    void everythingButTheDirectoryHasADefault() {
        assertEquals("n-127-0-0-1-7800", config.node().node().name());
        assertEquals(new Endpoint("127.0.0.1", 7800), config.node().endpoint());
        assertTrue(config.node().dataDirectory().isAbsolute());
        assertEquals(List.of(KeyspaceSettings.of("default", KeyspaceMode.CAUSAL, 3)), config.keyspaces());
    }

    /** Parsing all earlier keyspaces again for each key would take minutes for 200 of them. */
    @Test
    void aKeyParsesOnlyItsOwnKeyspace() {
        AnnulusConfig first = config.with("annulus.keyspace-first/mode", "causal");

        AnnulusConfig second = first.with("annulus.keyspace-second/mode", "causal");

        assertSame(first.keyspaces().get(1), second.keyspaces().get(1));
    }

    @Test
    void aNameThatNobodyGaveFollowsTheAddress() {
        assertEquals(
                "n-127-0-0-2-7801",
                config.withAddress("127.0.0.2", 7801).node().node().name());
        assertEquals(
                "ada",
                config.withName("ada")
                        .withAddress("127.0.0.2", 7801)
                        .node()
                        .node()
                        .name());
    }

    @Test
    void whatIsChangedLeavesTheRest() {
        AnnulusConfig other = config.withName("ada")
                .withAddress("127.0.0.2", 7801)
                .withRack("eu/rack7")
                .withSeeds("127.0.0.1:7800", "127.0.0.2:7801");

        assertEquals("ada", other.node().node().name());
        assertEquals("eu/rack7", other.node().rack());
        assertEquals(2, other.node().seeds().size());
        assertEquals(config.node().dataDirectory(), other.node().dataDirectory());
        assertEquals(config.limits(), other.limits());
    }

    @Test
    void aClusterKeyIsMadeOnce(@TempDir Path directory) {
        Path file = directory.resolve("annulus.key");
        AnnulusConfig.createClusterKey(file);

        String refusal = assertThrows(UncheckedIOException.class, () -> AnnulusConfig.createClusterKey(file))
                .getMessage();

        assertTrue(refusal.contains(file.toString()), refusal);
    }
}
