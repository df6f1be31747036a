package io.annulus.replication.node.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.storage.Snapshot;
import io.annulus.internal.file.DiskSpace;
import io.annulus.spi.storage.StorageFigures;
import io.annulus.spi.storage.TableFigures;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskProblemTest {
    private static final long MIB = 1 << 20;

    @Test
    void aReserveThatNoDeletionCanFreeIsNamed() {
        String text = text(new DiskSpace("/data", 60 * MIB, 512 * MIB, 240 * MIB), List.of());
        assertTrue(text.contains("lower reserve.bytes"), text);
    }

    @Test
    void warnsBelowTwiceTheReserveWithTheLargestUsesFirst() {
        StorageFigures figures = new StorageFigures(
                List.of(table("_hints", 20), table("carts", 900)),
                new StorageFigures.Disk(0, 0, MIB, 300 * MIB, 0),
                new StorageFigures.Memory(0, 0, 0),
                new StorageFigures.Reads(0, 0, 0, 0, 0, 0),
                0);

        assertEquals(List.of(), DiskProblem.of(new DiskSpace("/data", 128 * MIB, 64 * MIB), () -> figures, List::of));
        String text = DiskProblem.of(new DiskSpace("/data", 127 * MIB, 64 * MIB), () -> figures, List::of)
                .get(0)
                .message();

        assertTrue(text.startsWith("The disk is nearly full: /data has 127.0 MiB free"), text);
        assertTrue(text.contains("keyspace 'carts' 900.0 MiB, snapshots 300.0 MiB, hints 20.0 MiB"), text);
    }

    @Test
    void namesForeignFilesAndWhatSnapshotsShare() {
        String text = text(
                new DiskSpace("/data", 60 * MIB, 64 * MIB, 240 * MIB),
                List.of(new Snapshot("old", 1, 11 * MIB, MIB), new Snapshot("new", 1, 31 * MIB, MIB)));

        assertTrue(text.contains("other than deletes"), text);
        assertTrue(text.contains("other files on the disk 188.0 MiB, keyspace 'big' 50.0 MiB"), text);
        assertTrue(text.contains("Snapshots also share 30.0 MiB"), text);
    }

    @Test
    void aNodeInMemoryIsToldOfItsOwnLimit() {
        String text = text(new DiskSpace(DiskSpace.MEMORY, MIB, MIB), List.of());

        assertTrue(text.contains("in.memory.bytes") && !text.matches(".*(disk|snapshot|reserve).*"), text);
    }

    private static String text(DiskSpace space, List<Snapshot> snapshots) {
        StorageFigures figures = new StorageFigures(
                List.of(table("big", 50)),
                new StorageFigures.Disk(0, 0, 0, snapshots.size() * MIB, 0),
                new StorageFigures.Memory(0, 0, 0),
                new StorageFigures.Reads(0, 0, 0, 0, 0, 0),
                0);
        return DiskProblem.of(space, () -> figures, () -> snapshots).get(0).message();
    }

    private static TableFigures table(String name, long mib) {
        return new TableFigures(name, 1, new TableFigures.Records(0, 0, 0, 0, 0), mib * MIB, 0, 0, 0, 0, 0, 0);
    }
}
