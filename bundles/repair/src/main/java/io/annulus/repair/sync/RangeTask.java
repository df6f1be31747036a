package io.annulus.repair.sync;

import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.repair.RepairEnvironment;
import io.annulus.repair.sync.ServedKeyspaces.Served;
import io.annulus.repair.sync.SourceCopy.Flaw;
import io.annulus.spi.repair.KeyspaceRanges;
import io.annulus.spi.repair.Span;
import io.annulus.spi.ring.RangeCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One range of one keyspace that is to be copied: decides whom to ask next, and when it is enough. Neither time nor messages of its
 * own. The range is done once enough old owners count, and each other one was copied as well or is gone.
 *
 * <p>Corruption can make that impossible although a sound copy exists. Then, once every owner was copied, the range is split where
 * their gaps begin and end, and each part is copied again. A part for which still too few count is done once it is stored as in
 * doubt. The gaps only say where to cut: whether an owner counts always rests on the pages that it sent.
 */
public final class RangeTask {

    /** An owner that is flawed so many times without naming a gap, as with a bad record in memory, is flawed in the whole range. */
    private static final int UNEXPLAINED_ROUNDS = 5;

    private final RepairEnvironment environment;
    private final RangeCopy copy;
    private final KeyspaceRange range;
    private final Served keyspace;
    private final int index;
    private final Predicate<RingMember> isLeftOut;
    private final List<SourceCopy> sources;

    /** @param index number of the range in its keyspace; different ranges begin with different owners */
    public RangeTask(Served keyspace, int index, RangeCopy range, RepairEnvironment environment) {
        this(keyspace, index, range, any -> false, environment);
    }

    /** @param isLeftOut the sources that are not asked; the range ends in doubt if too few remain */
    public RangeTask(
            Served keyspace,
            int index,
            RangeCopy range,
            Predicate<RingMember> isLeftOut,
            RepairEnvironment environment) {
        this.isLeftOut = isLeftOut;
        this.environment = environment;
        this.copy = range;
        this.range = new KeyspaceRange(keyspace.name(), range.first(), range.last());
        this.keyspace = keyspace;
        this.index = index;
        this.sources = new ArrayList<>();
        int count = range.sources().size();
        for (int i = 0; i < count; i++) {
            sources.add(new SourceCopy(range.sources().get((index + i) % count), Span.of(range.first(), range.last())));
        }
        sources.removeIf(source -> isLeftOut.test(source.member()));
    }

    public Served keyspace() {
        return keyspace;
    }

    public KeyspaceRange range() {
        return range;
    }

    public int index() {
        return index;
    }

    List<SourceCopy> sources() {
        return sources;
    }

    /** How many of the sources that are asked must count. */
    public int enough() {
        return Math.min(copy.enough(), sources.size());
    }

    /** Whom to copy from now: first those that were not copied, then, while too few count, those that may count by now. */
    public Optional<SourceCopy> next(long nanos, Predicate<RingMember> isUp) {
        SourceCopy uncounted = null;
        for (SourceCopy source : sources) {
            if (source.mayBeAskedAt(nanos) && isUp.test(source.member())) {
                if (!source.isEnded()) {
                    return Optional.of(source);
                }
                if (uncounted == null && !source.isCounted()) {
                    uncounted = source;
                }
            }
        }
        return uncounted == null || counted() >= copy.enough() || isInDoubt()
                ? Optional.empty()
                : Optional.of(uncounted);
    }

    /** Whether the range is done. If it can only end in doubt, this begins to store that, and is true once it is stored. */
    public boolean settle(Predicate<RingMember> isGone) {
        for (SourceCopy source : sources) {
            if (!source.isEnded() && !isGone.test(source.member())) {
                return false;
            }
        }
        if (isInDoubt()) {
            environment.doubts().add(range);
            return environment.doubts().covers(range);
        }
        return counted() >= copy.enough();
    }

    /** The tasks that take its place; only this one unless it cannot be proven as a whole. */
    public List<RangeTask> parts() {
        List<KeyspaceRange> parts = isUnprovable() ? split() : List.of(range);
        return parts.size() == 1
                ? List.of(this)
                : parts.stream()
                        .map(part -> new RangeCopy(part.first(), part.last(), copy.sources(), copy.enough()))
                        .map(part -> new RangeTask(keyspace, index, part, isLeftOut, environment))
                        .toList();
    }

    /** Whether all owners were copied and too few count. One that is not admitted is waited for: it is soon, or is replaced. */
    private boolean isUnprovable() {
        return counted() < copy.enough()
                && sources.stream().allMatch(source -> source.isEnded() && source.flaw() != Flaw.NOT_ADMITTED);
    }

    /** Whether all is copied, and the range can only end in doubt. */
    public boolean isInDoubt() {
        return isFinallyUnprovable() && hasReadableCopy();
    }

    /** Whether the owners have named their gaps, and no split would help. */
    private boolean isFinallyUnprovable() {
        return isUnprovable()
                && split().size() == 1
                && sources.stream()
                        .allMatch(source -> source.isCounted()
                                || !source.gaps().isEmpty()
                                || source.unexplained() >= UNEXPLAINED_ROUNDS);
    }

    public boolean hasSources() {
        return !sources.isEmpty();
    }

    /** Whether every owner was copied, and is corrupt in the whole range. */
    public boolean isUnreadable() {
        return isFinallyUnprovable() && !hasReadableCopy();
    }

    /** Whether an owner was copied without meeting corruption. */
    public boolean mayHaveSoundSource() {
        return sources.stream().anyMatch(source -> source.isEnded() && source.flaw() != Flaw.CORRUPT);
    }

    private boolean hasReadableCopy() {
        return sources.stream().anyMatch(source -> source.flaw() != Flaw.CORRUPT) || isSoundHere();
    }

    /** An old owner that has to copy as well may itself be the only sound one. */
    private boolean isSoundHere() {
        return environment.isAdmitted(keyspace.settings(), range.first(), range.last())
                && environment.corruptWithin(range).isEmpty();
    }

    private List<KeyspaceRange> split() {
        return KeyspaceRanges.split(
                range,
                sources.stream().flatMap(source -> source.gaps().stream()).toList());
    }

    /** What keeps it from going on; empty when nothing does, or did so but once. */
    public Optional<String> problem(Predicate<RingMember> isUp) {
        List<String> problems = new ArrayList<>();
        for (SourceCopy source : sources) {
            NodeId node = source.member().node();
            if (!source.isEnded() && !isUp.test(source.member())) {
                problems.add(node + " is down");
            } else if (source.failures() > 1 || source.isEnded() && !source.isCounted() && counted() < copy.enough()) {
                problems.add(node + " " + source.problem());
            }
        }
        if (problems.isEmpty()) {
            return Optional.empty();
        }
        String need = counted() < copy.enough()
                ? copy.enough() + " are required"
                : "this node is still waiting for the others";
        return Optional.of("A range of keyspace '" + keyspace.name() + "' was streamed from " + counted() + " of "
                + sources.size() + " owners, and " + need + ": " + String.join(", ", problems) + "." + wayOut());
    }

    private String wayOut() {
        return !isUnprovable() || hasReadableCopy()
                ? ""
                : " No owner can read " + range
                        + "; restore a snapshot, or give it up with kv:repair --give-up-unreadable.";
    }

    private int counted() {
        return (int) sources.stream().filter(SourceCopy::isCounted).count();
    }
}
