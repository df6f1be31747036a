package io.annulus.rig.sim;

import io.annulus.api.cluster.Endpoint;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.health.ProblemBoard;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.HybridClock;
import io.annulus.spi.runtime.NameResolver;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.runtime.RandomSource;
import io.annulus.spi.runtime.TimeSource;
import io.annulus.testkit.wiring.Seams;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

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
    private UnaryOperator<String> spelling = address -> address;
    private boolean isDualStack;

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

    /** Spells every address in another way, as a resolver does with those of IPv6. No message reaches such an address. */
    public void spell(UnaryOperator<String> other) {
        spelling = other;
    }

    /** Lists a second address for each node, on which it does not listen, as a dual-stack name does. */
    public void addIpv6() {
        isDualStack = true;
    }

    private void resolve(SimulatedNode asker, String host, Completion<List<String>> found) {
        boolean isSeed = host.equals(SEED.host());
        List<String> listed = (isSeed ? answers.apply(asker) : running())
                .stream()
                        .map(node -> node.settings().endpoint().host())
                        .filter(address -> isSeed || address.equals(host))
                        .map(spelling)
                        .flatMap(address -> isSeed && isDualStack
                                ? Stream.of(address, "fd00::" + Integer.toHexString(address.hashCode() & 0xffff))
                                : Stream.of(address))
                        .toList();
        if (listed.isEmpty()) {
            found.onFailure(new UnknownHostException(host));
        } else {
            found.onResult(listed);
        }
    }
}
