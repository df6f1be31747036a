package io.annulus.replication.space;

import io.annulus.api.admin.Problem;
import io.annulus.api.storage.StorageFigures;
import io.annulus.spi.storage.DiskSpace;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reports a disk that is full or nearly full, with the largest uses of its space. Pure. */
final class DiskProblem {
    private static final int MOST_USES = 5;

    private DiskProblem() {}

    static List<Problem> of(DiskSpace space, Supplier<StorageFigures> figures) {
        if (space.pressure() == DiskSpace.Pressure.NONE) {
            return List.of();
        }
        String state = LocalDisk.isFull(space) ? "full, so this node refuses writes other than deletes" : "nearly full";
        return List.of(Problem.degraded(
                Problem.STORAGE,
                "The disk is " + state + ": " + space.directory() + " has " + size(space.freeBytes())
                        + " free, and writes need " + size(space.reserveBytes())
                        + " (reserve.bytes, or more if compacting the largest files takes more). Largest uses: "
                        + uses(figures.get())
                        + ". Delete data or snapshots, or add a node (docs/runbooks/disk-full.md)."));
    }

    private static String uses(StorageFigures figures) {
        Map<String, Long> uses = new TreeMap<>(Map.of(
                "commit log",
                figures.disk().log(),
                "snapshots",
                figures.disk().snapshots(),
                "data awaiting compaction",
                figures.disk().obsolete()));
        figures.tables().forEach(table -> uses.merge(useOf(table.name()), table.liveBytes(), Long::sum));
        return uses.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MOST_USES)
                .map(use -> use.getKey() + " " + size(use.getValue()))
                .collect(Collectors.joining(", "));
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
