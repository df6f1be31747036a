package io.annulus.itests.figures;

import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** What clients notice when a node comes back after ten minutes in which the others kept hints for it, and how soon it has them. */
final class ReturnFigures implements Measurement {

    private static final int NODES = 5;
    private static final int PER_SECOND = 500;
    private static final long COST_NANOS = 250_000;
    private static final Duration USUAL = Duration.ofSeconds(30);
    private static final Duration OUTAGE = Duration.ofMinutes(10);
    private static final Duration AFTERWARDS = Duration.ofMinutes(3);
    private static final double MOST_TIMES = 1.5;

    private SimulatedRing store;
    private long drainedNanos;

    @Override
    public String name() {
        return "return";
    }

    @Override
    public List<Figure> measure(long seed, int runs) {
        store = MeasuredRings.busy(seed, NODES, COST_NANOS).start();
        SimulatedNode lost = store.node(1);
        SteadyLoad healthy = load("healthy", USUAL);
        lost.crash();
        load("outage", OUTAGE);
        long owed = hints();
        lost.restart();
        long begin = store.world.nanos();
        drainedNanos = 0;
        lookForTheEnd();
        SteadyLoad returned = load("returned", AFTERWARDS);
        double seconds = (drainedNanos - begin) / 1e9;
        return List.of(
                times("reads", healthy.slowestReads(), returned.slowestReads()),
                times("writes", healthy.slowestWrites(), returned.slowestWrites()),
                new Figure(
                        "time to deliver the hints from a " + OUTAGE.toMinutes() + "-minute outage under that load",
                        "under " + AFTERWARDS.toSeconds() + " s",
                        drainedNanos == 0
                                ? hints() + " of " + owed + " hints are left"
                                : String.format(Locale.ROOT, "%.0f s for %d hints", seconds, owed),
                        owed > 0 && drainedNanos != 0));
    }

    private SteadyLoad load(String name, Duration duration) {
        return new SteadyLoad(store.world, store.nodes().subList(1, NODES), name).run(PER_SECOND, duration);
    }

    private void lookForTheEnd() {
        if (hints() == 0) {
            drainedNanos = store.world.nanos();
        } else {
            store.world.after(Duration.ofMillis(250), this::lookForTheEnd);
        }
    }

    private long hints() {
        return store.nodes().subList(1, NODES).stream()
                .mapToLong(ReturnFigures::hints)
                .sum();
    }

    private static long hints(SimulatedAnnulus node) {
        return node.annulus().orElseThrow().status().hints().records();
    }

    private static Figure times(String what, double healthy, double returned) {
        return new Figure(
                "p99 of quorum " + what + " after a node returns, relative to before its outage",
                "at most " + MOST_TIMES + " times",
                String.format(Locale.ROOT, "%.2f times (%.1f ms, %.1f ms)", returned / healthy, returned, healthy),
                returned <= MOST_TIMES * healthy);
    }
}
