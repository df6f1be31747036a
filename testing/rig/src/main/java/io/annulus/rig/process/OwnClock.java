package io.annulus.rig.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The wall clock of a node in a child process, through libfaketime. Its monotonic clock and the times of its files stay those of the host.
 * The library makes every reading of a clock slower, so do not measure such a node. One thread.
 */
public final class OwnClock {
    private final Path file;

    private OwnClock(Path file) {
        this.file = file;
    }

    /** Why this machine cannot provide clocks, if so. */
    public static Optional<String> obstacle() throws IOException {
        return library().isPresent() ? Optional.empty() : Optional.of("Clocks need the Debian package libfaketime.");
    }

    /** Gives a stopped node its own clock. At first it agrees with the host's. */
    public static OwnClock of(LocalCluster cluster, LocalNode node) throws IOException {
        Machines.requireStopped(node, "clock");
        Optional<Path> library = library();
        if (library.isEmpty()) {
            throw new IOException(obstacle().orElseThrow());
        }
        OwnClock clock = new OwnClock(cluster.directory().resolve(node.name() + ".clock"));
        clock.setOffset(Duration.ZERO);
        Map<String, String> variables = Map.of(
                "LD_PRELOAD", library.get().toString(),
                "FAKETIME_TIMESTAMP_FILE", clock.file.toString(),
                "FAKETIME_CACHE_DURATION", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                // With this workaround, the JVM's timed waits would return at once.
                "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                "NO_FAKE_STAT", "1");
        node.under(builder -> {
            builder.environment().putAll(variables);
            return builder;
        });
        return clock;
    }

    /** Sets the clock ahead of the host's, or behind if negative. A running node follows within two seconds. */
    public void setOffset(Duration offset) throws IOException {
        String seconds = String.format(Locale.ROOT, "%+.3f%n", offset.toMillis() / 1e3);
        Files.move(Files.writeString(Path.of(file + ".new"), seconds), file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Optional<Path> library() throws IOException {
        try (Stream<Path> architectures = Files.list(Path.of("/usr/lib"))) {
            return architectures
                    .map(folder -> folder.resolve("faketime/libfaketimeMT.so.1"))
                    .filter(Files::exists)
                    .findFirst();
        }
    }
}
