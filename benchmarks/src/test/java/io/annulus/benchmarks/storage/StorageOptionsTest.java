package io.annulus.benchmarks.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class StorageOptionsTest {

    @Test
    void groupsAreChosenFromTheProfile() {
        StorageOptions options =
                StorageOptions.parse(List.of("--groups", "100K-sync", "--profile", "full", "--engines", "RocksDb"));

        assertEquals(List.of(EngineKind.ROCKSDB), options.engines());
        assertEquals(
                List.of("100K-sync"), options.groups().stream().map(Group::name).toList());
        assertThrows(IllegalArgumentException.class, () -> StorageOptions.parse(List.of("--groups", "100K-sync")));
    }

    @Test
    void chosenWorkloadsFollowTheFill() {
        StorageOptions options = StorageOptions.parse(List.of("--groups", "1K-large", "--workloads", "ycsba"));

        assertEquals(
                List.of(Workload.FILLRANDOM, Workload.YCSBA),
                options.groups().get(0).limitedTo(options.workloads()).cells().stream()
                        .map(Cell::workload)
                        .toList());
    }

    @Test
    void everyGroupFillsItsStoreFirst() {
        for (Profile profile : Profile.values()) {
            for (Group group : profile.groups()) {
                assertTrue(group.isRecovery() || group.cells().get(0).workload().isFill(), group.name());
            }
        }
    }
}
