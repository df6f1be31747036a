package io.annulus.repair.antientropy;

import io.annulus.api.repair.RepairRound;
import io.annulus.api.ring.Ring;
import io.annulus.internal.transfer.TokenPrefix;
import io.annulus.repair.RepairEnvironment;
import io.annulus.repair.sync.ArcPair;
import io.annulus.repair.sync.Copier;
import io.annulus.repair.sync.ServedKeyspaces;
import io.annulus.repair.sync.ServedKeyspaces.Served;
import io.annulus.spi.metadata.SettledArcs;
import io.annulus.spi.ring.RingKeyspaces;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.support.scan.Pacer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Compares what this node shares with others, arc by arc and owner by owner, each once. An owner that fails is asked again a few times,
 * one that is down is left out. Owned by the event loop.
 */
public final class Round {

    private static final int TRIES = 3;
    private static final long PAUSE_NANOS = 1_000_000_000;
    private static final Pacer.Rest YIELD = Pacer.Rest.times(9, 60 * PAUSE_NANOS);

    /**
     * What a round works with.
     *
     * @param trees of this node
     * @param copier takes what this node lacks
     * @param health takes the result of each comparison
     */
    record Means(MerkleTrees trees, ServedKeyspaces served, Copier copier, RepairHealth health) {}

    /**
     * How a round goes about it.
     *
     * @param intervalNanos least time between the beginnings of two comparisons
     * @param copies whether what differs is copied, and not only counted
     */
    record Manner(long intervalNanos, boolean copies) {}

    private final Means means;
    private final RepairEnvironment environment;
    private final Deque<ArcPair> todo = new ArrayDeque<>();
    private final Set<ArcPair.Id> finished = new HashSet<>();
    private final List<ArcPair> failed = new ArrayList<>();
    private Optional<MerkleComparison> running = Optional.empty();

    /** The comparison that ran at the last {@link #repeat}, whose result does not count. */
    private Optional<MerkleComparison> outdated = Optional.empty();

    private Ring ring;
    private Manner manner;
    private int total;
    private int compared;
    private int differing;
    private long records;
    private String problem = "";
    private final Set<ArcPair.Id> unserved = new HashSet<>();
    private int tries;
    private boolean isResting;
    private boolean isYielding;
    private boolean isSuspended;
    private long notBeforeNanos;
    private long yieldEndNanos;
    private Cancellable timer = () -> {};
    private boolean over;

    Round(Means means, Ring ring, List<ArcPair> pairs, Manner manner) {
        this.means = means;
        this.environment = means.copier().environment();
        this.ring = ring;
        this.manner = manner;
        this.total = pairs.size();
        this.todo.addAll(pairs);
        this.notBeforeNanos = environment.now();
        this.yieldEndNanos = notBeforeNanos;
    }

    void start() {
        goOn();
    }

    /** Takes a ring that changes nothing for this round. Any other needs {@link #continueWith}, which queues the skipped owners again. */
    boolean adopts(Ring next) {
        boolean isUnchanged = !isSuspended && new SettledArcs(ring).areUnchangedIn(next);
        if (isUnchanged) {
            ring = next;
        }
        return isUnchanged;
    }

    /** Compares nothing until {@link #continueWith}, because its pairs are outdated. */
    void suspend() {
        isSuspended = true;
        timer.cancel();
        running.ifPresent(comparison -> todo.addFirst(comparison.pair()));
        running.ifPresent(MerkleComparison::close);
        running = Optional.empty();
    }

    /** Continues under another ring, with those of its pairs that this round has not compared yet. */
    void continueWith(Ring next, List<ArcPair> pairs, Manner nextManner) {
        ring = next;
        manner = nextManner;
        isSuspended = false;
        Predicate<ArcPair> isRunning =
                pair -> running.isPresent() && running.get().pair().id().equals(pair.id());
        if (pairs.stream().noneMatch(isRunning)) {
            running.ifPresent(MerkleComparison::close);
            running = Optional.empty();
        }
        failed.clear();
        todo.clear();
        pairs.stream()
                .filter(pair -> pair.id().enclosingIn(finished).isEmpty())
                .filter(isRunning.negate())
                .forEach(todo::add);
        total = pairs.size();
        compared = total - todo.size() - (running.isPresent() ? 1 : 0);
        goOn();
    }

    /** Has the round compare all its pairs from now on. Those that it has begun come last, so that frequent calls starve no arc. */
    void repeat(List<ArcPair> pairs) {
        Set<ArcPair.Id> due = new HashSet<>();
        todo.forEach(pair -> due.add(pair.id()));
        running.ifPresent(comparison -> due.add(comparison.pair().id()));
        pairs.stream().filter(pair -> !due.contains(pair.id())).forEach(todo::add);
        outdated = running;
        finished.clear();
        failed.clear();
        unserved.clear();
        compared = 0;
        tries = 0;
    }

    /** Sets whether to pause after each comparison, for a more urgent round. This one goes on, since that one may never reach its last arcs. */
    void setYielding(boolean isYielding) {
        this.isYielding = isYielding;
    }

    public void close() {
        over = true;
        timer.cancel();
        running.ifPresent(MerkleComparison::close);
        running = Optional.empty();
    }

    Ring ring() {
        return ring;
    }

    public boolean isOver() {
        return over;
    }

    /** Whether each arc was compared with some owner, and with all that are up and serve its keyspace. */
    boolean isThorough(List<ArcPair> pairs) {
        Predicate<ArcPair> isDone = pair ->
                unserved.contains(pair.id()) || pair.id().enclosingIn(finished).isPresent();
        Predicate<ArcPair> isCovered = pair -> RingKeyspaces.defines(ring, pair.keyspace())
                ? pair.id().enclosingIn(finished).isPresent()
                : isDone.test(pair);
        Map<List<?>, List<ArcPair>> byArc =
                pairs.stream().collect(Collectors.groupingBy(pair -> List.of(pair.keyspace(), pair.arc())));
        return failed.stream().allMatch(isDone)
                && byArc.values().stream().allMatch(owners -> owners.stream().anyMatch(isCovered));
    }

    public RepairRound progress() {
        int done = over ? total : total - todo.size() - failed.size() - (running.isPresent() ? 1 : 0);
        return new RepairRound(
                manner.copies(), over, total, done, compared, differing, records, done == compared ? "" : problem);
    }

    /** Begins what may begin now; called whenever something has ended, and when it is time for the next one. */
    private void goOn() {
        while (isIdle() && !todo.isEmpty() && nanosUntilDue() <= 0) {
            // By the schedule and not from now, so that a slow comparison does not delay the end of the round.
            notBeforeNanos += manner.intervalNanos();
            begin(todo.remove());
        }
        if (!isIdle()) {
            return;
        }
        if (todo.isEmpty() && (failed.isEmpty() || ++tries == TRIES)) {
            over = true;
            return;
        }
        if (todo.isEmpty()) {
            todo.addAll(failed);
            failed.clear();
            notBeforeNanos = environment.now() + PAUSE_NANOS;
        }
        timer.cancel();
        timer = environment.loop().schedule(nanosUntilDue(), this::goOn);
    }

    private long nanosUntilDue() {
        long now = environment.now();
        return Math.max(notBeforeNanos - now, yieldEndNanos - now);
    }

    private boolean isIdle() {
        return !over && !isSuspended && running.isEmpty() && !isResting;
    }

    private void begin(ArcPair pair) {
        Optional<Served> keyspace = means.served().named(pair.keyspace());
        if (keyspace.isEmpty() && RingKeyspaces.defines(ring, pair.keyspace())) {
            problem = RingKeyspaces.notServed(pair.keyspace());
            failed.add(pair);
            means.health().skipped(pair, problem);
        } else if (keyspace.isEmpty()
                || !means.trees().covers(ring, keyspace.get(), new TokenPrefix(pair.arcBits(), pair.arc()))) {
            // It is compared under the next ring, or never again.
            compared++;
            means.health().compared(pair, environment.now());
        } else if (!environment.isReachable(pair.other())) {
            problem = pair.other().node() + " is down";
            means.health().skipped(pair, problem);
        } else {
            running = Optional.of(new MerkleComparison(means, ring, pair, keyspace.get(), manner.copies(), this::end));
            running.get().start();
        }
    }

    private void end(MerkleComparison comparison) {
        running = Optional.empty();
        differing += comparison.differing();
        records += comparison.records();
        if (outdated.equals(Optional.of(comparison))) {
            todo.add(comparison.pair());
        } else if (comparison.problem().isEmpty()) {
            compared++;
            finished.add(comparison.pair().id());
            if (manner.copies() || comparison.differing() == 0) {
                means.health().compared(comparison.pair(), environment.now());
            }
        } else {
            problem = comparison.problem();
            failed.add(comparison.pair());
            if (comparison.isUnserved()) {
                unserved.add(comparison.pair().id());
            }
            means.health().failed(comparison.pair(), problem, environment.now());
        }
        if (isYielding) {
            long now = environment.now();
            yieldEndNanos = now + YIELD.nanosAfter(now - comparison.beganNanos());
        }
        isResting = true;
        means.copier().rest(comparison.beganNanos(), comparison.records() > 0, () -> {
            isResting = false;
            goOn();
        });
    }
}
