package io.annulus.itests.general;

import io.annulus.simulator.SimulatedNode;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.List;

/** Client nodes that outnumber the members, and share the wrong clock of one machine. It must hurt only themselves. */
record ClientCrowd(Stage stage, Region region, NodeWork nodes, List<SimulatedAnnulus> crowd) {

    /** The most that the fault model allows. */
    private static final int DRIFT_PERMILLE = 100;

    /** How long a member may distrust its clock after that was wrong. */
    private static final Duration AFTERMATH = Duration.ofSeconds(30);

    /** Ends with the clients gone. */
    void run(List<SimulatedAnnulus> members, Runnable load) {
        long startNanos = stage.world.nanos();
        spoilClock();
        for (int i = 0; i < 4; i++) {
            stage.expiries.readClocks();
            load.run();
            stage.pause(4_000, 5_000);
            List<SimulatedNode> machines =
                    members.stream().map(SimulatedAnnulus::node).toList();
            if (!stage.clocks.since(machines, startNanos - AFTERMATH.toNanos()).isWrong()) {
                machines.stream()
                        .filter(stage.clocks::isDistrusted)
                        .forEach(member -> stage.violation("clocks", member + " distrusts its clock, which is right."));
            }
        }
        stage.expiries.readClocks();
        crowd.forEach(client -> client.node().die());
    }

    private void spoilClock() {
        int sign = stage.oneIn(2) ? 1 : -1;
        if (stage.oneIn(2)) {
            stage.note(
                    "FAULT the clock of " + crowd.size() + " clients drifts by " + sign * DRIFT_PERMILLE + " permille");
            crowd.forEach(client -> client.node().drift(sign * DRIFT_PERMILLE));
            for (int i = 0; i < 12; i++) {
                stage.pause(5_000, 5_000);
                stage.expiries.readClocks();
            }
            return;
        }
        Duration skew = Duration.ofMillis(sign * stage.random.between(8_000, 90_000));
        stage.note("FAULT " + crowd.size() + " clients start with a clock that is off by " + skew);
        for (SimulatedAnnulus client : crowd) {
            client.node().kill();
            client.node().skewWall(skew);
            nodes.start(region, client);
        }
    }
}
