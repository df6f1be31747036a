package io.annulus.itests.general;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import io.annulus.api.ring.Token;
import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Progress;
import io.annulus.rig.sim.SimulatedRing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One owner and a stand-in have acknowledged a write. The stand-in is down when an export begins, and the owner fails during it. */
class ExportBesideStandInTest {

    /** In the first arc, which an export reads before those that lack a quorum. */
    private static final String KEY = IntStream.range(0, 10_000)
            .mapToObj(i -> "key" + i)
            .min(Comparator.comparing(key -> Token.of(bytes(key))))
            .orElseThrow();

    private final BackupRing backups = new BackupRing();
    private final List<String> notes = new ArrayList<>();
    private final Progress noting = BackupRing.noting(notes);
    private SimulatedRing ring;
    private int standIn;
    private int exporter;
    private Keyspace keyspace;

    @TempDir
    Path directory;

    @BeforeEach
    void hideAWrite() {
        ring = backups.start(
                SimulatedRing.of(4).keyspaces(KeyspaceSettings.of("default", KeyspaceMode.LAST_WRITE_WINS, 3)),
                node -> BackupRing.withoutPath());
        List<Integer> owners = ring.owners(bytes(KEY));
        int owner = owners.get(0);
        standIn = ring.except(owners).get(0);
        exporter = owners.get(1);
        ring.world.network().partition(ring.machines(List.of(owner, standIn)), ring.machines(owners.subList(1, 3)));
        ring.seconds(10);
        ring.put(standIn, KEY, "value", WriteOptions.defaults());
        ring.seconds(3);
        ring.node(standIn).kill();
        ring.world.network().heal();
        // The owner's journal would soon deliver the write.
        ring.world
                .network()
                .deliverOnly((from, message) -> !message.verb().name().startsWith("JOURNAL"));
        ring.seconds(10);
        keyspace = BackupNodes.waiting(Keyspace.class, ring.keyspace(exporter), "default", new BackupNodes.Observer() {
            @Override
            public void called(String name, String method) {
                if (method.equals("awaitStandIns") && ring.node(owner).isRunning()) {
                    ring.node(owner).kill();
                    ring.world.after(Duration.ofSeconds(25), ring.node(standIn)::restart);
                }
            }
        });
    }

    @AfterEach
    void endThreads() {
        backups.close();
    }

    @Test
    void theExportWaitsForTheWrite() {
        assertEquals(1, backups.run(exporter, () -> Export.run(keyspace, file(), FileFormat.EXACT, noting)));
        assertFalse(notes.toString().contains("may lack writes"), notes::toString);
    }

    @Test
    void orSaysThatItMayLackOne() {
        backups.run(exporter, () -> Export.runAcceptingMissing(keyspace, file(), FileFormat.EXACT, noting));

        BackupRing.assertHas(notes.toString(), "may lack writes");
    }

    private Path file() {
        return directory.resolve("export");
    }
}
