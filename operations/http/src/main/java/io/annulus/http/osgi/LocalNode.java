package io.annulus.http.osgi;

import io.annulus.api.Annulus;
import io.annulus.api.admin.Problem;
import io.annulus.api.region.Regions;
import io.annulus.api.ring.Topology;
import io.annulus.monitoring.metrics.Figures;
import io.annulus.spi.health.NotRunning;
import io.annulus.spi.runtime.Network;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.storage.Job;
import io.annulus.spi.storage.StorageEngine;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.FieldOption;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** What there is of the node of this framework, whether it has started or not. Any thread but its loop. The services come and go. */
@Component(service = LocalNode.class)
public final class LocalNode {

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

    @Reference(policy = ReferencePolicy.DYNAMIC, fieldOption = FieldOption.UPDATE)
    final List<NotRunning> waitingParts = new CopyOnWriteArrayList<>();

    /** Why the node has not started. Without a runtime there is no problem board, but each failed part still says why. */
    List<String> startProblems() {
        return runtime.map(present -> present.problems().current().stream().map(Problem::message))
                .orElseGet(() -> waitingParts.stream().map(NotRunning::message))
                .toList();
    }

    /** What the storage is at, and did last. */
    List<Job> work() {
        return storage.map(StorageEngine::jobs).orElse(List.of());
    }

    Figures figures() {
        return Figures.of(annulus, runtime, storage, network, regions);
    }
}
