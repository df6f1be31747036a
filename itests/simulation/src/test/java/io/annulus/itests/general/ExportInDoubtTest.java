package io.annulus.itests.general;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.annulus.api.Keyspace;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Token;
import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Progress;
import io.annulus.rig.sim.SimulatedRing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An export never passes over a range in doubt in silence. */
class ExportInDoubtTest {
    private static final int KEYS = 20;

    private final BackupRing backups = new BackupRing();
    private final List<String> notes = new ArrayList<>();
    private final Progress noting = BackupRing.noting(notes);

    @TempDir
    Path directory;

    @AfterEach
    void endThreads() {
        backups.close();
    }

    @Test
    void itIsRefusedUnlessTheDoubtIsAccepted() {
        SimulatedRing ring = backups.start(SimulatedRing.of(1), node -> BackupRing.withoutPath());
        backups.fill("default", KEYS);
        Keyspace keyspace =
                BackupNodes.waiting(Keyspace.class, backups.keyspace("default"), "default", BackupNodes.Observer.NONE);
        KeyspaceRange range = new KeyspaceRange("default", new Token(0, 0), new Token(0, 9));
        ring.node(1).run(() -> ring.node(1).storage().integrity().doubts().add(range));
        ring.seconds(1);
        Path file = directory.resolve("export");

        String refusal = backups.refusal(1, () -> Export.run(keyspace, file, FileFormat.EXACT, noting));

        BackupRing.assertHas(refusal, "--accept-missing");
        assertFalse(Files.exists(file));
        assertEquals(KEYS, backups.run(1, () -> Export.runAcceptingMissing(keyspace, file, FileFormat.EXACT, noting)));
        BackupRing.assertHas(notes.toString(), "in doubt");
    }
}
