package io.annulus.itests.general;

import io.annulus.api.Singleton;
import io.annulus.simulator.SimulatedLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Two candidates for a singleton whose start fails until the faults end. Its problem must then end by itself. */
final class SingletonClients implements Workload, Singleton {
    private static final int CANDIDATES = 2;

    /** @param life the incarnation of its node */
    private record Offer(Call call, SimulatedLoop life) {
        boolean isGone() {
            return life != call.node().node().loop() || !call.node().node().isRunning();
        }
    }

    private final Stage stage;
    private final BooleanSupplier isFixed;
    private final List<Offer> offers = new ArrayList<>();

    SingletonClients(Stage stage, BooleanSupplier isFixed) {
        this.stage = stage;
        this.isFixed = isFixed;
    }

    @Override
    public void step() {
        offers.removeIf(Offer::isGone);
        if (offers.size() < CANDIDATES) {
            Call.at(stage, stage.anyOf(stage.regions), Space.DECIDED)
                    .ifPresent(call -> call.send(
                            keyspace -> CompletableFuture.completedFuture(
                                    keyspace.leases().run("singleton", call.toString(), Duration.ofSeconds(8), this)),
                            candidacy -> offers.add(
                                    new Offer(call, call.node().node().loop()))));
        }
    }

    @Override
    public void start(long token) {
        if (!isFixed.getAsBoolean()) {
            throw new IllegalStateException("the singleton is broken");
        }
        stage.note("The singleton runs with token " + token);
    }

    @Override
    public void stop() {
        stage.note("The singleton stops");
    }
}
