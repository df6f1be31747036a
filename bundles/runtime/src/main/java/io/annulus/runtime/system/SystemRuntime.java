package io.annulus.runtime.system;

import io.annulus.api.admin.Problem;
import io.annulus.runtime.HybridLogicalClock;
import io.annulus.runtime.RuntimeConfig;
import io.annulus.runtime.SlowRequests;
import io.annulus.spi.health.Callbacks;
import io.annulus.spi.health.ProblemBoard;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.HybridClock;
import io.annulus.spi.runtime.NameResolver;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.runtime.RandomSource;
import io.annulus.spi.runtime.Stage;
import io.annulus.spi.runtime.TimeSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * A running node on the clocks, threads and randomness of the system, in Karaf and in plain Java alike. Its random source and
 * hybrid clock belong to its loop. {@link #close} may be called by any thread but the loop, and more than once.
 */
public final class SystemRuntime implements NodeRuntime, AutoCloseable {

    private final TimeSource time;
    private final boolean isInMemory;
    private final RandomSource random = new SystemRandom();
    private final SlowRequests slowRequests;
    private final NodeLoop loop;
    private final Optional<NodeLoop> network;
    private final HybridClock clock;
    private final CallbackExecutor callbacks;
    private final Executor administration;
    private final SystemNames names;
    private final Watchdog watchdog = new Watchdog();
    private final ProblemBoard problems = new ProblemBoard();

    private SystemRuntime(RuntimeConfig config, TimeSource time) {
        this.time = time;
        isInMemory = config.isInMemory();
        HostDelays host = new HostDelays();
        slowRequests = new SlowRequests(time, host.totals());
        loop = new NodeLoop("kv-loop", time, config.queueCapacity(), slowRequests);
        network = config.hasNetworkThread()
                ? Optional.of(new NodeLoop("kv-network", time, 0, slowRequests))
                : Optional.empty();
        if (!isInMemory) {
            loop.execute(host::followThisThread);
            network.ifPresent(own -> own.execute(host::followThisThread));
        }
        clock = new HybridLogicalClock(time, config.clockDriftLimitMillis());
        callbacks = new CallbackExecutor(config.callbackThreads(), loop, watchdog::alert);
        administration = callbacks.of("the callers of Topology");
        names = new SystemNames(loop);
        reportFaults(loop, Problem.LOOP, "");
        network.ifPresent(own ->
                reportFaults(own, Problem.TRANSPORT, "This node cannot send or receive. On its network thread, "));
        problems.add(callbacks::problems);
    }

    private void reportFaults(NodeLoop watched, String kind, String introduction) {
        problems.add(() -> watched.fault().stream()
                .map(fault -> new Problem(kind, Problem.Impact.NEEDS_RESTART, introduction + fault.message()))
                .toList());
    }

    /** Starts a node's loop. */
    public static SystemRuntime start(RuntimeConfig config) {
        return start(config, new SystemTime());
    }

    /** Starts a node's loop on the given clocks, which must run at the speed of the system's. */
    public static SystemRuntime start(RuntimeConfig config, TimeSource time) {
        RequiredModules.check();
        SystemRuntime runtime = new SystemRuntime(config, time);
        runtime.loop.start();
        runtime.network.ifPresent(NodeLoop::start);
        runtime.watchdog.start(List.of(
                runtime.loop::inspect,
                runtime::inspectNetwork,
                runtime.callbacks::inspect,
                runtime::explainSlowRequests));
        return runtime;
    }

    @Override
    public EventLoop loop() {
        return loop;
    }

    @Override
    public EventLoop networkLoop() {
        return network.orElse(loop);
    }

    private boolean explainSlowRequests(long elapsedMillis) {
        slowRequests.update();
        return false;
    }

    private boolean inspectNetwork(long elapsedMillis) {
        return network.isPresent() && network.get().inspect(elapsedMillis);
    }

    @Override
    public TimeSource time() {
        return time;
    }

    @Override
    public RandomSource random() {
        return random;
    }

    @Override
    public HybridClock clock() {
        return clock;
    }

    @Override
    public Executor callbacks() {
        return administration;
    }

    @Override
    public Callbacks callbacksOf(String consumer) {
        return callbacks.of(consumer);
    }

    @Override
    public ProblemBoard problems() {
        return problems;
    }

    @Override
    public List<Stage> stages() {
        return List.of(loop.stage(), callbacks.stage());
    }

    @Override
    public NameResolver names() {
        return names;
    }

    @Override
    public boolean isInMemory() {
        return isInMemory;
    }

    /** Stops the loop, then lets the callbacks end. */
    @Override
    public void close() {
        names.close();
        loop.close();
        network.ifPresent(NodeLoop::close);
        callbacks.close();
        watchdog.close();
    }
}
