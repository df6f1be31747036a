package io.annulus.repair.antientropy;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ring.Ring;
import io.annulus.repair.RepairEnvironment;
import io.annulus.repair.sync.ArcPair;
import io.annulus.repair.sync.Copier;
import io.annulus.repair.sync.KnownShares;
import io.annulus.repair.sync.ServedKeyspaces;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.runtime.Cancellable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Compares what this node holds with what the other owners hold, again and again, so that each arc is compared with each of them once in
 * a while, and copies what it lacks. Owned by the event loop.
 */
public final class AntiEntropyScheduler {

    private static final long LOOK_MILLIS = 1_000;
    private static final int LOOKS_PER_HEALTH_CHECK = 10;
    private static final long NEW_MAPS_NANOS = 60_000_000_000L;

    /** The least time between two plans, for each pair. A plan occupies the event loop, and a job changes the ring several times in a few seconds. */
    private static final long REST_NANOS_PER_PAIR = 500_000;

    private final RepairEnvironment environment;
    private final KnownShares shares;
    private final Round.Means means;
    private final CatchUpRound catchUp;
    private Optional<Round> round = Optional.empty();
    private Optional<Round> requested = Optional.empty();
    private Cancellable timer = () -> {};
    private long looks;
    private int plannedMaps;
    private int plannedPairs;
    private long plannedNanos;

    public AntiEntropyScheduler(Copier copier, ServedKeyspaces served, KnownShares shares, MerkleTrees trees) {
        this.environment = copier.environment();
        this.shares = shares;
        this.means = new Round.Means(
                trees, served, copier, new RepairHealth(environment.config().compareSeconds()));
        this.catchUp = new CatchUpRound(means, this::pairs);
    }

    public void start() {
        look();
    }

    public void close() {
        timer.cancel();
        catchUp.close();
        round.ifPresent(Round::close);
        requested.ifPresent(Round::close);
    }

    /** As {@link RepairHealth#problem}. Any thread. */
    public String problem() {
        return means.health().problem();
    }

    /** The round under way, or the last one. */
    public Optional<Round> round() {
        return round;
    }

    /** The last one that was asked for. */
    public Optional<Round> requested() {
        return requested;
    }

    /** As {@link io.annulus.spi.repair.Repairs#compare} says. */
    public Round compare(boolean copies) {
        boolean isToCopyToo =
                copies && requested.isPresent() && !requested.get().progress().copies();
        if (requested.isEmpty() || requested.get().isOver() || isToCopyToo) {
            requested.ifPresent(Round::close);
            Ring ring = environment.requireRing();
            requested = Optional.of(new Round(means, ring, pairs(ring), new Round.Manner(0, copies)));
            requested.get().start();
        }
        return requested.get();
    }

    private void look() {
        timer = environment.atNextTick(LOOK_MILLIS, this::look);
        if (++looks % LOOKS_PER_HEALTH_CHECK == 0) {
            means.health().check(environment.now());
        }
        int seconds = environment.config().compareSeconds();
        Optional<Ring> usable = environment.usableRing();
        if (usable.isEmpty()) {
            return;
        }
        Ring ring = usable.get();
        catchUp.look(ring);
        round.ifPresent(continuous -> continuous.setYielding(catchUp.isRunning()));
        requested
                .filter(asked -> !asked.isOver() && !asked.adopts(ring))
                .ifPresent(asked -> asked.continueWith(
                        ring, pairs(ring), new Round.Manner(0, asked.progress().copies())));
        Optional<Round> running = round.filter(last -> !last.isOver());
        if (seconds == 0 || running.isPresent() && running.get().adopts(ring) && !areNewMapsDue(ring)) {
            return;
        }
        if (running.isPresent() && environment.now() - plannedNanos < plannedPairs * REST_NANOS_PER_PAIR) {
            running.get().suspend();
            return;
        }
        List<ArcPair> pairs = pairs(ring);
        plannedPairs = pairs.size();
        plannedMaps = mapsOf(ring);
        plannedNanos = environment.now();
        means.health().expect(pairs, environment.now());
        if (!pairs.isEmpty()) {
            // All nodes begin at other arcs, and one that starts again and again comes to all of them.
            Collections.rotate(pairs, environment.runtime().random().nextInt(pairs.size()));
        }
        Round.Manner manner = new Round.Manner(seconds * 1_000_000_000L / Math.max(1, pairs.size()), true);
        if (running.isPresent()) {
            running.get().continueWith(ring, pairs, manner);
        } else if (!pairs.isEmpty()) {
            round = Optional.of(new Round(means, ring, pairs, manner));
            round.get().start();
        }
    }

    /** Planning takes the time of all pairs, so the maps that a program creates in a row are taken in together. */
    private boolean areNewMapsDue(Ring ring) {
        return environment.now() - plannedNanos >= NEW_MAPS_NANOS && mapsOf(ring) != plannedMaps;
    }

    private static int mapsOf(Ring ring) {
        return Definitions.MAP_TYPES.ids(AgreedValues.of(ring)).size();
    }

    /** All arcs that this node shares, with each other owner. */
    private List<ArcPair> pairs(Ring ring) {
        List<ArcPair> pairs = new ArrayList<>();
        for (KeyspaceSettings keyspace : environment.allKeyspaces()) {
            shares.arcs(ring, keyspace)
                    .forEach((arc, others) -> others.forEach(
                            other -> pairs.add(new ArcPair(keyspace.name(), ring.arcBits(), arc, other))));
        }
        return pairs;
    }
}
