package io.annulus.repair.streaming;

import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.storage.Durability;
import io.annulus.repair.RepairEnvironment;
import io.annulus.repair.sync.KnownShares;
import io.annulus.repair.sync.RangeBatch;
import io.annulus.repair.sync.RangeTask;
import io.annulus.repair.sync.ServedKeyspaces.Served;
import io.annulus.repair.sync.TransferRanges;
import io.annulus.spi.repair.StaleRecords;
import io.annulus.spi.ring.RangeCopy;
import io.annulus.support.loop.Steps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** What is to be copied of one keyspace, and what is copied. Owned by the event loop. */
final class KeyspaceStream {

    private final Served keyspace;
    private final List<RangeCopy> ranges;
    private final Copied copied;
    private final Deque<RangeBatch> open = new ArrayDeque<>();
    private final RepairEnvironment environment;

    /** The place of a task among those of its range, of which there are several once it was split. */
    private record Part(Steps range, Runnable ended) {}

    private final Map<RangeTask, Part> parts = new HashMap<>();

    private Ring ring;

    /** Present until this node's leftovers in the ranges have been judged. Nothing is copied before that. */
    private Optional<StaleRecords.Sweep> sweep = Optional.empty();

    /**
     * @param ring whose ranges these are
     * @param copied what is copied already; this object is told of all that follows
     */
    KeyspaceStream(Served keyspace, Ring ring, List<RangeCopy> ranges, Copied copied, RepairEnvironment environment) {
        this.environment = environment;
        this.keyspace = keyspace;
        this.ring = ring;
        this.ranges = ranges;
        this.copied = copied;
        long generation = environment.storage().identity().generation();
        List<RangeTask> tasks = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++) {
            if (!copied.contains(i)) {
                RangeTask task = new RangeTask(keyspace, i, ranges.get(i), environment);
                Steps range = new Steps();
                parts.put(task, new Part(range, range.add()));
                tasks.add(task);
                range.then(() ->
                        copied.add(task.index(), keyspace.settings().durability() == Durability.SYNCED, generation));
            }
        }
        if (tasks.size() > 1 && TransferRanges.isDefined(ring, keyspace.settings())) {
            open.add(new RangeBatch(tasks));
        } else {
            tasks.forEach(task -> open.add(new RangeBatch(List.of(task))));
        }
    }

    /** @param ready runs when copying can begin, unless there is nothing to copy */
    void start(long movement, Runnable ready) {
        if (!ranges.isEmpty()) {
            sweep = Optional.of(environment.stale().sweep(keyspace.name(), movement, ranges, () -> {
                sweep = Optional.empty();
                ready.run();
            }));
        }
    }

    void close() {
        sweep.ifPresent(StaleRecords.Sweep::cancel);
    }

    /** Whether it is about a keyspace that is kept so, in this very ring. */
    boolean isOf(Ring otherRing, Served otherKeyspace) {
        return ring == otherRing && keyspace.equals(otherKeyspace);
    }

    /** Goes on under a later ring, if the same is to be copied there. */
    boolean adopts(Ring laterRing, Served otherKeyspace, List<RangeCopy> otherRanges) {
        boolean isSame = keyspace.equals(otherKeyspace) && ranges.equals(otherRanges);
        ring = isSame ? laterRing : ring;
        return isSame;
    }

    /** What of other ranges is copied: those that ask for nothing but what these did, as when a source was declared dead. */
    Copied carriedTo(List<RangeCopy> others) {
        BitSet carried = new BitSet();
        for (int i = 0; i < Math.min(ranges.size(), others.size()); i++) {
            if (copied.contains(i) && covers(ranges.get(i), others.get(i))) {
                carried.set(i);
            }
        }
        return new Copied(Copied.hashOf(others), copied.opening(), carried);
    }

    private static boolean covers(RangeCopy done, RangeCopy other) {
        return done.first().equals(other.first())
                && done.last().equals(other.last())
                && done.enough() >= other.enough()
                && done.sources().containsAll(other.sources());
    }

    boolean isComplete() {
        return sweep.isEmpty()
                && copied.count() == ranges.size()
                && awaitedRepair().isEmpty();
    }

    /** A range that is corrupt here, and must be repaired before the switch, because an owner that gives it away may have the only sound copy. */
    private Optional<KeyspaceRange> awaitedRepair() {
        if (environment.integrity().quarantined().isEmpty()) {
            return Optional.empty();
        }
        return KnownShares.losingSources(ring, keyspace.settings(), ranges).stream()
                .flatMap(range -> environment.corruptWithin(range).stream())
                .findFirst();
    }

    int ranges() {
        return ranges.size();
    }

    int done() {
        return copied.count();
    }

    /** Takes the next ranges of which something can be copied now; they are to be given back. */
    Optional<RangeBatch> take(long nanos, Predicate<RingMember> isUp) {
        for (Iterator<RangeBatch> batches = open.iterator(); sweep.isEmpty() && batches.hasNext(); ) {
            RangeBatch batch = batches.next();
            if (batch.next(nanos, isUp).isPresent()) {
                batches.remove();
                return Optional.of(batch);
            }
        }
        return Optional.empty();
    }

    /** Puts the ranges that are not done back before all others, divided if need be; says whether any are done. */
    boolean giveBack(RangeBatch batch, Predicate<RingMember> isGone) {
        boolean hasDone = batch.tasks().removeIf(task -> isDone(task, isGone));
        if (batch.tasks().size() == 1) {
            split(batch.tasks().get(0));
        } else {
            List<RangeBatch> smaller = batch.parts();
            for (int i = smaller.size() - 1; i >= 0; i--) {
                open.addFirst(smaller.get(i));
            }
        }
        return hasDone;
    }

    private void split(RangeTask task) {
        Part whole = parts.remove(task);
        for (RangeTask part : task.parts()) {
            parts.put(part, new Part(whole.range(), whole.range().add()));
            open.addFirst(new RangeBatch(List.of(part)));
        }
        whole.ended().run();
    }

    /** Notes the ranges that are done by now, because an owner is gone or their doubt is stored; says whether there were any. */
    boolean settle(Predicate<RingMember> isGone) {
        if (sweep.isPresent()) {
            return false;
        }
        boolean hasDone = false;
        for (RangeBatch batch : open) {
            hasDone |= batch.tasks().removeIf(task -> isDone(task, isGone));
        }
        open.removeIf(batch -> batch.tasks().isEmpty());
        return hasDone;
    }

    private boolean isDone(RangeTask task, Predicate<RingMember> isGone) {
        boolean isDone = task.settle(isGone);
        if (isDone) {
            parts.remove(task).ended().run();
        }
        return isDone;
    }

    /** The first thing that keeps a range from going on. */
    Optional<String> problem(Predicate<RingMember> isUp) {
        return sweep.map(StaleRecords.Sweep::problem)
                .filter(problem -> !problem.isEmpty())
                .or(() -> open.stream()
                        .flatMap(batch -> batch.tasks().stream())
                        .flatMap(task -> task.problem(isUp).stream())
                        .findFirst())
                .or(() -> awaitedRepair()
                        .map(range -> "This node first repairs its corrupt copy of " + range
                                + "; see kv:repair --status there."));
    }
}
