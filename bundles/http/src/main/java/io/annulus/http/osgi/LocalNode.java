package io.annulus.http.osgi;

import io.annulus.api.Annulus;
import io.annulus.api.net.Network;
import io.annulus.api.region.Regions;
import io.annulus.api.ring.Topology;
import io.annulus.api.runtime.NodeRuntime;
import io.annulus.api.runtime.Reporting;
import io.annulus.api.storage.Job;
import io.annulus.api.storage.StorageEngine;
import io.annulus.watch.metrics.Figures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** What there is of the node of this framework, whether it has started or not. Any thread but its loop. The services come and go. */
@Component(service = LocalNode.class)
public final class LocalNode {

    private static final long PATIENCE_MILLIS = 5_000;

    @Reference(policyOption = ReferencePolicyOption.GREEDY)
    volatile Optional<Annulus> annulus = Optional.empty();

    @Reference(policyOption = ReferencePolicyOption.GREEDY)
    volatile Optional<NodeRuntime> runtime = Optional.empty();

    @Reference(policyOption = ReferencePolicyOption.GREEDY)
    volatile Optional<StorageEngine> storage = Optional.empty();

    @Reference(policyOption = ReferencePolicyOption.GREEDY)
    volatile Optional<Network> network = Optional.empty();

    @Reference(policyOption = ReferencePolicyOption.GREEDY)
    volatile Optional<Topology> topology = Optional.empty();

    @Reference(policyOption = ReferencePolicyOption.GREEDY)
    volatile Optional<Regions> regions = Optional.empty();

    @Reference
    volatile List<Reporting> reporting = List.of();

    Optional<Topology> topology() {
        return topology;
    }

    /** What the storage is at, and did last. */
    List<Job> work() {
        return storage.map(StorageEngine::jobs).orElse(List.of());
    }

    Optional<Annulus> annulus() {
        return annulus;
    }

    Figures figures() {
        Optional<StorageEngine> engine = storage;
        Optional<Network> transport = network;
        Map<String, Long> reported = new HashMap<>();
        reporting.forEach(part -> onLoop(part::reportedFigures).ifPresent(reported::putAll));
        return new Figures(
                annulus(),
                engine.map(StorageEngine::figures),
                engine.map(present -> present.integrity().quarantined().size()).orElse(0),
                transport.map(Network::counters).orElse(Map.of()),
                transport.flatMap(present -> onLoop(present::peers)).orElse(List.of()),
                regions.map(Regions::links).orElse(List.of()),
                reported);
    }

    /** Empty when there is no loop, or it does not come to the question in time. */
    private <T> Optional<T> onLoop(Supplier<T> question) {
        Optional<NodeRuntime> present = runtime;
        if (present.isEmpty() || present.get().loop().fault().isPresent()) {
            return Optional.empty();
        }
        CompletableFuture<Optional<T>> answer = new CompletableFuture<>();
        present.get().loop().execute(() -> answer.complete(Optional.of(question.get())));
        return answer.completeOnTimeout(Optional.empty(), PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }
}
