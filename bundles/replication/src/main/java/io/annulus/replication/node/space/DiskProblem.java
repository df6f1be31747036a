package io.annulus.replication.node.space;

import io.annulus.api.admin.Problem;
import io.annulus.api.storage.Snapshot;
import io.annulus.internal.file.DiskSpace;
import io.annulus.internal.file.SpaceClaim;
import io.annulus.spi.storage.StorageFigures;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Reports a disk that is full or nearly full, with the largest uses of its space. Pure. */
final class DiskProblem {
    private static final int MOST_USES = 5;

    private DiskProblem() {}

    static List<Problem> of(DiskSpace space, Supplier<StorageFigures> storage, Supplier<List<Snapshot>> snapshots) {
        if (space.pressure() == DiskSpace.Pressure.NONE) {
            return List.of();
        }
        StorageFigures figures = storage.get();
        String free = size(space.freeBytes()) + " free, and writes need " + size(space.reserveBytes());
        String uses = ". Largest uses: " + uses(space, figures) + ". ";
        if (space.isInMemory()) {
            return List.of(Problem.degraded(
                    Problem.STORAGE,
                    "The in-memory store is " + state(space) + ": it has " + free + uses
                            + "Delete data, truncate a keyspace, or raise in.memory.bytes (docs/in-memory.md)."));
        }
        return List.of(Problem.degraded(
                Problem.STORAGE,
                "The disk is " + state(space) + ": " + space.directory() + " has " + free
                        + " (reserve.bytes, or more if compacting the largest files takes more)" + uses
                        + (figures.disk().snapshots() > 0 ? shared(snapshots.get()) : "") + advice(space)
                        + " (docs/runbooks/disk-full.md)."));
    }

    private static String state(DiskSpace space) {
        if (refusesDeletes(space)) {
            return "full, so this node refuses writes, even deletes";
        }
        return LocalDisk.isFull(space) ? "full, so this node refuses writes other than deletes" : "nearly full";
    }

    private static String advice(DiskSpace space) {
        if (space.usedBytes() > 0 && space.reserveBytes() > space.usedBytes() + space.freeBytes()) {
            return "The reserve is larger than the whole disk, so lower reserve.bytes in annulus.storage.cfg, or enlarge the disk";
        }
        return refusesDeletes(space)
                ? "Delete other files or snapshots, or enlarge the disk. With a few MiB free, kv:truncate and kv:keyspace-drop work too"
                : "Delete data, snapshots or other files, or add a node";
    }

    /** Like other writes, deletes stop just short of their limit. */
    private static boolean refusesDeletes(DiskSpace space) {
        return space.freeBytes() - space.reserveBytes() / 512 < SpaceClaim.DELETE.floorBytes(space.reserveBytes());
    }

    /** The newest snapshot has every live file that an older one has. */
    private static String shared(List<Snapshot> snapshots) {
        long bytes = snapshots.stream()
                .mapToLong(it -> it.bytes() - it.heldBytes())
                .max()
                .orElse(0);
        return bytes == 0
                ? ""
                : "Snapshots also share " + size(bytes)
                        + " with the keyspaces; deleted keys in those files free nothing before kv:snapshot delete. ";
    }

    private static String uses(DiskSpace space, StorageFigures figures) {
        Map<String, Long> uses = new TreeMap<>(Map.of(
                "commit log",
                figures.disk().log(),
                "snapshots",
                figures.disk().snapshots(),
                "data awaiting compaction",
                figures.disk().obsolete()));
        figures.tables().forEach(table -> uses.merge(useOf(table.name()), table.liveBytes(), Long::sum));
        long own = uses.values().stream().mapToLong(Long::longValue).sum();
        uses.put("other files on the disk", space.usedBytes() - own);
        return uses.entrySet().stream()
                .filter(use -> use.getValue() > 0)
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MOST_USES)
                .map(use -> use.getKey() + " " + size(use.getValue()))
                .reduce((larger, next) -> larger + ", " + next)
                .orElse("none");
    }

    private static String useOf(String table) {
        return switch (table) {
            case "_hints" -> "hints";
            case "_journal" -> "journal";
            case "_changes" -> "change log";
            default -> table.startsWith("_") ? "table " + table : "keyspace '" + table + "'";
        };
    }

    private static String size(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MiB", bytes / (double) (1 << 20));
    }
}
