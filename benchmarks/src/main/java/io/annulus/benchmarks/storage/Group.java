package io.annulus.benchmarks.storage;

import io.annulus.api.storage.Durability;
import java.util.List;

/** Measurements that run in order, in one JVM and on the same data. A group without cells measures crash recovery. */
record Group(String name, int valueBytes, int keys, int cacheMib, Durability durability, List<Cell> cells) {

    /** An engine without a log has to sync every write before it can recover it, so it gets fewer keys. */
    private static final int MAX_KEYS_RECOVERED_WITHOUT_LOG = 4000;

    boolean isRecovery() {
        return cells.isEmpty();
    }

    /** This group with only the given workloads and its fills, which write the data for the others. */
    Group limitedTo(List<Workload> workloads) {
        List<Cell> chosen = cells.stream()
                .filter(cell -> cell.workload().isFill() || workloads.contains(cell.workload()))
                .toList();
        return new Group(name, valueBytes, keys, cacheMib, durability, chosen);
    }

    /** This group with the durability that an engine offers. */
    Group adaptedTo(EngineKind engine) {
        Durability offered = engine.nearest(durability);
        if (isRecovery() && offered == Durability.MEMORY) {
            return new Group(
                    name,
                    valueBytes,
                    Math.min(keys, MAX_KEYS_RECOVERED_WITHOUT_LOG),
                    cacheMib,
                    Durability.SYNCED,
                    cells);
        }
        return new Group(name, valueBytes, keys, cacheMib, offered, cells);
    }

    long recordBytes() {
        return Records.KEY_BYTES + valueBytes;
    }

    boolean hasLargeValues() {
        return valueBytes > 10_000;
    }

    EngineSettings settings() {
        return new EngineSettings(durability, (long) cacheMib << 20, keys * recordBytes());
    }
}
