package io.annulus.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.support.config.Values;
import io.annulus.support.config.keys.StorageKeys;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineDefaultsTest {
    @ParameterizedTest
    @CsvSource({
        "1, 256, 2, 2, 8",
        "64, 256, 4, 2, 8",
        "2, 1024, 2, 2, 64",
        "16, 9216, 16, 4, 1088",
        "128, 262144, 32, 8, 8128"
    })
    void threadsAndCacheFollowCoresAndHeap(int cores, long heapMib, int reads, int compactions, long cacheMib) {
        DiskStorageConfig config = DiskStorageConfig.of(
                Values.defaults(StorageKeys.FILE), Path.of("data").toAbsolutePath(), heapMib << 20, cores);

        assertEquals(reads, config.readThreads());
        assertEquals(compactions, config.compaction().threads());
        assertEquals(cacheMib << 20, config.blockCacheBytes());
    }
}
