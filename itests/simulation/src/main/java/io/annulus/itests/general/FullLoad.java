package io.annulus.itests.general;

import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.loop.Budget;
import java.time.Duration;

/** Makes every node's budget see clients that wait, and jobs that are much larger than the simulated data. So most slices wait for their turn. */
record FullLoad(Stage stage) {
    private static final Duration PERIOD = Duration.ofMillis(200);
    private static final double TAKEN_SECONDS = 0.15;

    void press() {
        stage.met.add(Ingredient.FULL_LOAD);
        stage.regions.stream()
                .flatMap(region -> region.machines().stream())
                .filter(node -> node.isRunning() && !node.loop().isPaused())
                .forEach(FullLoad::burden);
        stage.world.after(PERIOD, this::press);
    }

    private static void burden(SimulatedNode node) {
        Budget budget = node.loop().background();
        budget.noteClients(node.time().nanos(), PERIOD.toNanos(), 1_000);
        for (Budget.Job job : Budget.Job.values()) {
            budget.spend(job, (long) (TAKEN_SECONDS * job.guaranteedBytesPerSecond()));
        }
    }
}
