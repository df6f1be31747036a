package io.annulus.support.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumesTest {
    private static final String MOUNTS = """
            20 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw
            21 20 0:40 / /mnt/data rw - autofs systemd-1 rw
            22 21 8:17 / /mnt/data rw shared:2 master:3 - xfs /dev/sdb1 rw
            23 20 8:1 /srv/a /mnt/my\\040share rw - ext4 /dev/sda1 rw
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /mnt/data         | /dev/sdb1 on /mnt/data
            /mnt/data/annulus | /dev/sdb1 on /mnt/data
            /mnt/database     | the root file system
            /mnt/my share/x   | /dev/sda1[/srv/a] on /mnt/my share
            """)
    void theInnermostAndLatestMountCounts(String path, String volume) {
        assertEquals(volume, Volumes.of(path, MOUNTS));
    }
}
