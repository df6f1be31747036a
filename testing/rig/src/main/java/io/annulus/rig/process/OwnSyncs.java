package io.annulus.rig.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Delays the syncs of a node in a child process, through a preloaded library. It needs a C compiler, and excludes {@link OwnClock}. One thread. */
public final class OwnSyncs {

    /** The length of the control file is the delay in milliseconds. */
    private static final String LIBRARY = """
            #include <poll.h>
            #include <stdlib.h>
            #include <sys/stat.h>
            #include <sys/syscall.h>
            #include <unistd.h>
            static void delay(void) {
                struct stat control;
                if (stat(getenv("SYNC_DELAY_FILE"), &control) == 0 && control.st_size > 0) poll(NULL, 0, control.st_size);
            }
            int fsync(int fd) { delay(); return syscall(SYS_fsync, fd); }
            int fdatasync(int fd) { delay(); return syscall(SYS_fdatasync, fd); }
            """;

    private final Path control;

    private OwnSyncs(Path control) {
        this.control = control;
    }

    /** Prepares a stopped node. At first its syncs are not delayed. */
    public static OwnSyncs of(LocalCluster cluster, LocalNode node) throws IOException, InterruptedException {
        Machines.requireStopped(node, "syncs");
        Path control = cluster.directory().toAbsolutePath().resolve(node.name() + "-syncs");
        Files.writeString(Path.of(control + ".c"), LIBRARY);
        ChildProcess.run(
                List.of("cc", "-shared", "-fPIC", "-o", control + ".so", control + ".c"),
                Path.of(control + ".log"),
                Duration.ofMinutes(1));
        node.under(builder -> {
            builder.environment().putAll(Map.of("LD_PRELOAD", control + ".so", "SYNC_DELAY_FILE", control.toString()));
            return builder;
        });
        return new OwnSyncs(control);
    }

    /** Applies to the syncs that begin from now on. */
    public void delayMillis(int millis) throws IOException {
        Files.write(control, new byte[millis]);
    }
}
