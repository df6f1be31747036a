package io.annulus.testkit;

import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.map.MapHost;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** One node for the maps of a test: the same object in all incarnations of the node. Any thread. */
record DrivenMapHost(DrivenWorld driven, FaultQueue faults, SimulatedAnnulus node, int number) implements MapHost {

    @Override
    public Optional<Served> find(String name) {
        return driven.ask(world -> real().find(name))
                .map(served -> new Served(
                        new DrivenKeyspace(
                                driven, faults, node, number, served.keyspace().settings()),
                        served.types(),
                        served.defaultTtlMillis(),
                        served.hasAlteredCopies()));
    }

    private MapHost real() {
        return node.annulus()
                .map(annulus -> ((Source) annulus).mapHost())
                .orElseThrow(() -> new StoreClosedException(
                        "Node " + number + " is down or starting. Call restart or awaitAllUp first.", Receipt.none(0)));
    }

    @Override
    public CompletionStage<Void> create(String name, Map<String, String> settings, String types) {
        return begin(host -> host.create(name, settings, types));
    }

    @Override
    public CompletionStage<Void> adopt(String name, String types) {
        return begin(host -> host.adopt(name, types));
    }

    @Override
    public CompletionStage<Void> pause(long millis) {
        return begin(host -> host.pause(millis));
    }

    private CompletionStage<Void> begin(Function<MapHost, CompletionStage<Void>> call) {
        return driven.begin(
                new Operation.Request<>(
                        number,
                        false,
                        Optional.empty(),
                        Duration.ZERO,
                        () -> node.annulus().isPresent(),
                        () -> call.apply(real())),
                Optional.empty());
    }

    @Override
    public long nanos() {
        return driven.ask(SimulatedWorld::nanos);
    }

    @Override
    public void close() {
        // The maps of a test end with its cluster.
    }
}
