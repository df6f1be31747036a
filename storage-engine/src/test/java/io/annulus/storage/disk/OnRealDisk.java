package io.annulus.storage.disk;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A real directory and a running loop for each test. */
abstract class OnRealDisk {

    @TempDir
    Path directory;

    final DiskFixture fixture = new DiskFixture();

    @AfterEach
    void stopLoop() {
        fixture.close();
    }
}
