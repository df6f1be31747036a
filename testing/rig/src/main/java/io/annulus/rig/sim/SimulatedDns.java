package io.annulus.rig.sim;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.runtime.Completion;
import io.annulus.api.runtime.EventLoop;
import io.annulus.api.runtime.HybridClock;
import io.annulus.api.runtime.NameResolver;
import io.annulus.api.runtime.NodeRuntime;
import io.annulus.api.runtime.RandomSource;
import io.annulus.api.runtime.TimeSource;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.health.ProblemBoard;
import io.annulus.testkit.wiring.Seams;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** A DNS name for the nodes that use these seams. By default it lists those that run, as a headless service does. */
public final class SimulatedDns implements Seams {

    public static final Endpoint SEED = new Endpoint("annulus.test", 7800);

    private record WithNames(
            EventLoop loop,
            TimeSource time,
            RandomSource random,
            HybridClock clock,
            Executor callbacks,
            ProblemBoard problems,
            NameResolver names)
            implements NodeRuntime {}

    private final Set<SimulatedNode> nodes = new LinkedHashSet<>();
    private Function<SimulatedNode, List<SimulatedNode>> answers = asker -> running();

    public List<SimulatedNode> running() {
        nodes.removeIf(SimulatedNode::isDead);
        return nodes.stream().filter(SimulatedNode::isRunning).toList();
    }

    /** Replaces what each node is told. An empty answer is a failed lookup. */
    public void answer(Function<SimulatedNode, List<SimulatedNode>> toAsker) {
        answers = toAsker;
    }

    @Override
    public NodeRuntime runtime(SimulatedNode node, NodeRuntime real) {
        nodes.add(node);
        return new WithNames(
                real.loop(),
                real.time(),
                real.random(),
                real.clock(),
                real.callbacks(),
                real.problems(),
                (host, found) -> real.loop().execute(() -> resolve(node, host, found)));
    }

    private void resolve(SimulatedNode asker, String host, Completion<List<String>> found) {
        List<SimulatedNode> listed = host.equals(SEED.host()) ? answers.apply(asker) : List.of();
        if (listed.isEmpty()) {
            found.onFailure(new UnknownHostException(host));
        } else {
            found.onResult(listed.stream()
                    .map(node -> node.settings().endpoint().host())
                    .toList());
        }
    }
}
