package io.annulus.itests.soak.cluster;

import io.annulus.itests.soak.report.RunRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Notices when the machine fails the soak for 2 s: the driver cannot sync a byte, or Linux keeps a node's event loop waiting for a core for
 * three quarters of that time. This explains timeouts, whereas a loop that is busy or blocked does not. One thread probes; any may ask.
 */
final class Stalls {
    private static final long STALL_MILLIS = 2_000;
    private static final long RECOVERY_MILLIS = 5_000;

    private record Probe(long millis, Map<Node, Long> waitedMillis) {}

    private final RunRecord run;
    private final Path file;
    private final Deque<Probe> recent = new ArrayDeque<>();
    private OptionalLong sinceMillis = OptionalLong.empty();
    private volatile long probedMillis;
    private volatile long recoveredMillis = -1;

    Stalls(RunRecord run, Path file) {
        this.run = run;
        this.file = file;
        probedMillis = run.millis();
    }

    void probe(List<Node> nodes) throws IOException {
        Files.write(file, new byte[1], StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        Probe now = new Probe(run.millis(), new HashMap<>());
        for (Node node : nodes) {
            node.loopWaitMillis().ifPresent(millis -> now.waitedMillis.put(node, millis));
        }
        recent.add(now);
        if (isOverdue() || isStarved(recent.getFirst(), now)) {
            sinceMillis = OptionalLong.of(sinceMillis.orElse(Math.max(recoveredMillis, recent.getFirst().millis)));
            recoveredMillis = now.millis + RECOVERY_MILLIS;
        } else if (now.millis > recoveredMillis) {
            endStall();
        }
        recent.removeIf(probe -> probe.millis < now.millis - STALL_MILLIS);
        probedMillis = now.millis;
    }

    void endStall() {
        sinceMillis.ifPresent(since -> run.mark(RunRecord.STALL, "the machine had no core or no disk to spare", since));
        sinceMillis = OptionalLong.empty();
    }

    boolean happenedSince(long millis) {
        return isOverdue() || millis <= recoveredMillis;
    }

    private boolean isOverdue() {
        return run.millis() - probedMillis > STALL_MILLIS;
    }

    private static boolean isStarved(Probe from, Probe to) {
        long limit = Math.max(STALL_MILLIS, to.millis - from.millis) * 3 / 4;
        return from.waitedMillis.keySet().stream()
                .anyMatch(node -> to.waitedMillis.getOrDefault(node, 0L) - from.waitedMillis.get(node) > limit);
    }
}
