package io.annulus.itests.figures;

import io.annulus.api.LoadStatus;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.Latency;
import io.annulus.simulator.SimulatedNode;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** What clients notice while one replica takes 200 ms to answer. */
final class LatencyFigures implements Measurement {

    private static final int NODES = 5;
    private static final int PER_SECOND = 1_000;
    private static final Duration DURATION = Duration.ofSeconds(20);
    private static final Latency SLOW = Latency.between(100_000_000, 101_000_000);
    private static final double MOST_TIMES = 1.3;
    private static final double MOST_EXTRA = 0.05;

    @Override
    public String name() {
        return "latency";
    }

    @Override
    public List<Figure> measure(long seed, int runs) {
        SimulatedRing store = MeasuredRings.small(seed, NODES).start();
        List<SimulatedAnnulus> clients = store.nodes().subList(1, NODES);
        SteadyLoad healthy = new SteadyLoad(store.world, clients, "healthy").run(PER_SECOND, DURATION);
        long reads = sum(clients, true);
        long extra = sum(clients, false);
        slowDown(store, store.node(1));
        SteadyLoad slow = new SteadyLoad(store.world, clients, "slow").run(PER_SECOND, DURATION);
        double share = (double) (sum(clients, false) - extra) / (sum(clients, true) - reads);
        return List.of(
                times("reads", healthy.slowestReads(), slow.slowestReads()),
                times("writes", healthy.slowestWrites(), slow.slowestWrites()),
                new Figure(
                        "extra (hedged) read requests in that run",
                        "at most 5 %",
                        String.format(Locale.ROOT, "%.1f %%", 100 * share),
                        share <= MOST_EXTRA));
    }

    private static void slowDown(SimulatedRing store, SimulatedNode slow) {
        for (SimulatedAnnulus other : store.nodes()) {
            if (other.node() != slow) {
                store.world.network().alter(slow, other.node(), settings -> settings.with(SLOW));
                store.world.network().alter(other.node(), slow, settings -> settings.with(SLOW));
            }
        }
    }

    private static long sum(List<SimulatedAnnulus> nodes, boolean reads) {
        return nodes.stream()
                .map(node -> node.annulus().orElseThrow().status().load())
                .mapToLong(reads ? LoadStatus::reads : LoadStatus::extraReads)
                .sum();
    }

    private static Figure times(String what, double healthy, double slow) {
        return new Figure(
                "p99 of quorum " + what + " while one of " + NODES
                        + " nodes takes 200 ms to reply, relative to baseline",
                "at most " + MOST_TIMES + " times",
                String.format(Locale.ROOT, "%.2f times (%.1f ms, %.1f ms)", slow / healthy, slow, healthy),
                slow <= MOST_TIMES * healthy);
    }
}
