package io.annulus.transport.aeron;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A test of two messengers with one clock. It closes what a test has opened, in the order of the list. */
abstract class OnTwoNodes {

    @TempDir
    Path directory;

    final MovableTime time = new MovableTime();
    final List<AutoCloseable> open = new ArrayList<>();
    TestNode one;
    TestNode two;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }
}
