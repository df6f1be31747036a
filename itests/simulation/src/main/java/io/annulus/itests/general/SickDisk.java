package io.annulus.itests.general;

import io.annulus.api.Annulus;
import io.annulus.api.admin.Problem;
import io.annulus.simulator.DiskSettings;
import io.annulus.simulator.Incident;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A disk that is slow or hangs for longer than any fault of a storm, so that its node must report it and the others route around it. */
final class SickDisk {

    private static final Duration REPORTED = Duration.ofSeconds(15);

    private final Stage stage;
    private final SimulatedAnnulus node;
    private final long syncNanos;
    private boolean isDisturbed;
    private boolean hasEnded;

    SickDisk(Stage stage, SimulatedAnnulus node) {
        this.stage = stage;
        this.node = node;
        stage.runningFaults++;
        this.syncNanos = TimeUnit.MILLISECONDS.toNanos(stage.oneIn(3) ? 8_000 : 500);
        stage.note("FAULT each sync of " + node.node() + " takes " + syncNanos / 1_000_000 + " ms");
        node.node()
                .store()
                .set(new DiskSettings(
                        syncNanos, syncNanos, DiskSettings.FAST.maxReadNanos(), DiskSettings.FAST.maxWaiting()));
        Annulus store = node.annulus().orElseThrow();
        stage.world.after(REPORTED, () -> {
            if (!hasEnded
                    && !isDisturbed
                    && node.annulus().equals(Optional.of(store))
                    && store.diagnose().stream().map(Problem::kind).noneMatch(Problem.SLOW_DISK::equals)) {
                stage.violation("health", node.node() + " does not report its slow disk");
            }
        });
        stage.world.after(REPORTED.multipliedBy(2), this::end);
    }

    /** Another fault may pause the node, or change the speed of its disk. */
    void onFault(Incident incident) {
        isDisturbed |= incident.node().equals(Region.idOf(node).name());
    }

    /** A sync that has begun keeps its duration, so the fault lasts until that has passed. */
    void end() {
        if (!hasEnded) {
            hasEnded = true;
            stage.world.after(Duration.ofNanos(syncNanos), () -> stage.runningFaults--);
            node.node().store().set(DiskSettings.FAST);
        }
    }
}
