package io.annulus.itests.scenario.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.WriteOptions;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three disposable members are scaled to one, and that one is away for less than its grace time. */
class ScaleDownTest {
    private final Deployment app = new Deployment(Deployment.disposable());
    private final SimulatedRing ring = app.ring;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leaversWaitForIt(boolean isPaused) {
        leaveAfterAWrite(isPaused);

        app.stop(List.of(1, 2));

        assertKept();
    }

    /** The first stop has the absent member removed, because the second member still seems to stay. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void soDoesTheLastOwner(boolean isPaused) {
        leaveAfterAWrite(isPaused);

        app.stop(List.of(1));
        app.stop(List.of(2));

        assertKept();
    }

    private void leaveAfterAWrite(boolean isPaused) {
        app.scaleTo(3);
        ring.seconds(10);
        Duration away = Duration.ofSeconds(15);
        if (isPaused) {
            ring.node(3).pause(away);
        } else {
            ring.world.after(away, ring.isolate(3)::cancel);
        }
        ring.put(1, "during", "kept", WriteOptions.defaults());
    }

    private void assertKept() {
        app.awaitReady();
        assertEquals("kept", ring.get(3, "during"));
    }
}
