package io.annulus.membership;

import io.annulus.api.cluster.NodeId;
import io.annulus.spi.runtime.TimeSource;
import io.annulus.spi.time.ClockStepDetector;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The latest samples of other nodes' clocks, carried forward on the monotonic clock (Cristian, "Probabilistic Clock Synchronization", 1989).
 * {@link ClockWatch} decides from them whether this node's clock is trusted, and {@link TimePoll} which time is confirmed. Owned by the event loop.
 */
final class ClockSamples {

    /** A reply that took longer says too little. */
    private static final long MOST_ROUND_TRIP_MILLIS = 2_000;

    private static final long RECENT_MILLIS = 2_500;
    private static final long PROBE_MILLIS = 30_000;
    private static final long MOST_STEP_MILLIS = 500;

    /** The confirmed time of another node, and whether its {@link TimeDispute} is open. */
    record Held(long millis, boolean isDisputed) {}

    /** What another node said about its clock and its confirmed time. */
    record Reply(NodeId node, long clockMillis, boolean isTrusted, Optional<Held> held) {}

    /** A reply, which was written at most {@code errorMillis} before or after the time that its age gives. */
    record Sample(Reply reply, long errorMillis, ClockStepDetector sinceArrival) {
        long ageMillis() {
            return sinceArrival.elapsedMillis() + errorMillis;
        }

        long clockMillis() {
            return reply.clockMillis + ageMillis();
        }
    }

    private final TimeSource time;
    private final NodeId self;
    private final Map<NodeId, Sample> recent = new TreeMap<>();
    private final Map<NodeId, Sample> probes = new TreeMap<>();
    private long steps;

    ClockSamples(TimeSource time, NodeId self) {
        this.time = time;
        this.self = self;
    }

    /**
     * Returns false if the reply is ignored, because its round trip is out of range or its sender uses this node's name.
     *
     * @param isProbe whether it is a timely reply of a node that was chosen at random
     */
    boolean add(Reply reply, long roundTripMillis, boolean isProbe) {
        if (roundTripMillis < 0 || roundTripMillis > MOST_ROUND_TRIP_MILLIS || reply.node.equals(self)) {
            return false;
        }
        dropOutdated();
        Sample sample = new Sample(reply, roundTripMillis / 2, new ClockStepDetector(time));
        recent.put(reply.node, sample);
        if (isProbe) {
            probes.put(reply.node, sample);
        }
        return true;
    }

    /** A sample from before a step of the wall clock is outdated, because the machine may have been suspended since. */
    void dropOutdated() {
        Predicate<Sample> precedesStep = sample -> Math.abs(sample.sinceArrival.stepMillis()) > MOST_STEP_MILLIS;
        steps += recent.values().removeIf(precedesStep) ? 1 : 0;
        recent.values().removeIf(sample -> sample.ageMillis() > RECENT_MILLIS);
        probes.values().removeIf(precedesStep.or(sample -> sample.ageMillis() > PROBE_MILLIS));
    }

    /** How often a step of the wall clock has outdated recent samples. */
    long steps() {
        return steps;
    }

    /** The last sample of each node that was heard within a few seconds. */
    Collection<Sample> recent() {
        return recent.values();
    }

    /** The last probe of each node. Other samples may have had a long round trip. */
    Collection<Sample> probes() {
        return probes.values();
    }
}
