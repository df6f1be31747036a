package io.annulus.itests.general;

import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.runtime.TimeSource;
import io.annulus.spi.time.ClockTrust;
import io.annulus.testkit.wiring.Seams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** How wrong each node's clocks were at each time, whatever has set them. All times are those of the world. */
final class ClockErrors implements Seams {

    private static final Duration LOOK = Duration.ofMillis(100);
    private static final long MILLI = 1_000_000;

    /** The worst errors in each direction; none is negative. */
    record Bounds(long aheadNanos, long behindNanos, long fastPermille, long slowPermille) {

        static final Bounds NONE = new Bounds(0, 0, 0, 0);

        static Bounds of(long aheadNanos, long fastPermille) {
            return NONE.with(new Bounds(aheadNanos, -aheadNanos, fastPermille, -fastPermille));
        }

        boolean isWrong() {
            return !equals(NONE);
        }

        Bounds with(Bounds other) {
            return new Bounds(
                    Math.max(aheadNanos, other.aheadNanos),
                    Math.max(behindNanos, other.behindNanos),
                    Math.max(fastPermille, other.fastPermille),
                    Math.max(slowPermille, other.slowPermille));
        }
    }

    private record Reading(NodeRuntime life, long nanos, long ownNanos, Bounds error) {}

    private record Span(long fromNanos, long toNanos, Bounds error) {}

    private final SimulatedWorld world;
    private final Map<SimulatedNode, Reading> readings = new LinkedHashMap<>();
    private final Map<SimulatedNode, List<Span>> spans = new HashMap<>();

    ClockErrors(SimulatedWorld world) {
        this.world = world;
        keepLooking();
    }

    @Override
    public NodeRuntime runtime(SimulatedNode node, NodeRuntime real) {
        readings.put(
                node,
                new Reading(
                        real,
                        world.nanos(),
                        real.time().nanos(),
                        Bounds.of(errorOf(real.time().wallMillis()), 0)));
        look();
        return real;
    }

    /** Reads all clocks. Call it after a change that may last for less than 100 ms. */
    void look() {
        readings.replaceAll((node, last) -> node.isRunning() ? read(node, last) : last);
    }

    /** The errors of some nodes between two times, of which the second may lie in the future. */
    Bounds of(Collection<SimulatedNode> nodes, long fromNanos, long toNanos) {
        Bounds worst = Bounds.NONE;
        for (SimulatedNode node : nodes) {
            List<Span> own = spans.getOrDefault(node, List.of());
            for (int i = firstUntil(own, fromNanos - LOOK.toNanos());
                    i < own.size() && own.get(i).fromNanos() <= toNanos;
                    i++) {
                worst = worst.with(own.get(i).error());
            }
        }
        return worst;
    }

    /** Whether a running node takes its own clock for wrong. */
    boolean isDistrusted(SimulatedNode node) {
        return node.isRunning() && ClockTrust.isWrong(readings.get(node).life().clock());
    }

    Bounds since(Collection<SimulatedNode> nodes, long fromNanos) {
        return of(nodes, fromNanos, Long.MAX_VALUE);
    }

    /** The time of the world at which a right clock shows a wall time. */
    static long nanosAt(long wallMillis) {
        return (wallMillis - SimulatedWorld.START_WALL_MILLIS) * MILLI;
    }

    /** The index of the first span that lasts until a time. A node's spans are in order. */
    private static int firstUntil(List<Span> own, long nanos) {
        Span probe = new Span(nanos, nanos, Bounds.NONE);
        return -1 - Collections.binarySearch(own, probe, (span, any) -> span.toNanos() < nanos ? -1 : 1);
    }

    private void keepLooking() {
        world.after(LOOK, this::keepLooking);
        look();
    }

    private Reading read(SimulatedNode node, Reading last) {
        TimeSource time = last.life().time();
        long passed = world.nanos() - last.nanos();
        long permille = passed < MILLI ? 0 : Math.round(1000.0 * (time.nanos() - last.ownNanos() - passed) / passed);
        Bounds error = Bounds.of(errorOf(time.wallMillis()), permille);
        if (last.error().isWrong()) {
            // A node follows the correction of its wall clock only once others confirm it.
            error = error.with(Bounds.of(errorOf(last.life().clock().millis()), 0));
        }
        Bounds between = error.with(last.error());
        if (between.isWrong()) {
            List<Span> own = spans.computeIfAbsent(node, any -> new ArrayList<>());
            int end = own.size() - 1;
            boolean continues = end >= 0
                    && own.get(end).toNanos() == last.nanos()
                    && own.get(end).error().equals(between);
            own.add(new Span(continues ? own.remove(end).fromNanos() : last.nanos(), world.nanos(), between));
        }
        return new Reading(last.life(), world.nanos(), time.nanos(), error);
    }

    private long errorOf(long wallMillis) {
        return nanosAt(wallMillis) - world.nanos() / MILLI * MILLI;
    }
}
