package io.annulus.repair.sync;

import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.repair.sync.ServedKeyspaces.Served;
import io.annulus.spi.repair.Span;
import io.annulus.spi.storage.Entry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Ranges of one keyspace that are streamed together, so that little data needs few requests. A batch that needs
 * many pages is divided, down to single ranges. One that meets a flaw falls apart at once, because only a {@link RangeTask} deals with that. Owned by
 * the event loop.
 */
public final class RangeBatch {

    private static final int PARTS_WHEN_FULL = 4;

    /** Each part ends with a short page from each source, so only a batch with much data gains from being divided. */
    private static final int PAGES_WHEN_FULL = 32;

    /** In order of their tokens. */
    private final List<RangeTask> tasks;

    /** The unfinished copies from the source of the running transfer. The first one counts the failures for all. */
    private List<SourceCopy> asked = List.of();

    private int parts = 1;
    private int fullPages;

    /** @param tasks in order of their tokens; several only if none has been streamed by itself */
    public RangeBatch(List<RangeTask> tasks) {
        this.tasks = new ArrayList<>(tasks);
    }

    public Served keyspace() {
        return tasks.get(0).keyspace();
    }

    /** The caller removes those that are done. */
    public List<RangeTask> tasks() {
        return tasks;
    }

    /** The copy with which the next transfer begins, if one can begin now. */
    public Optional<SourceCopy> next(long nanos, Predicate<RingMember> isUp) {
        if (tasks.size() == 1) {
            return tasks.get(0).next(nanos, isUp);
        }
        // One source is read to its end first. The others then mostly confirm what is here.
        return asked.stream()
                .findFirst()
                .flatMap(last -> firstOpen(nanos, isUp.and(last.member()::equals)))
                .or(() -> firstOpen(nanos, isUp));
    }

    private Optional<SourceCopy> firstOpen(long nanos, Predicate<RingMember> isUp) {
        Set<RingMember> seen = new HashSet<>();
        for (RangeTask task : tasks) {
            for (SourceCopy copy : task.sources()) {
                if (!copy.isEnded()
                        && seen.add(copy.member())
                        && copy.mayBeAskedAt(nanos)
                        && isUp.test(copy.member())) {
                    return Optional.of(copy);
                }
            }
        }
        return Optional.empty();
    }

    /** A transfer for the result of {@link #next}, which has not started. */
    public RangeTransfer transfer(
            Copier copier, Ring ring, MovingArcs moving, SourceCopy first, Consumer<RangeTransfer> ended) {
        Served keyspace = keyspace();
        RangeTransfer transfer = new RangeTransfer(copier, keyspace, first, RangeTransfer.Purpose.MOVE, ended);
        if (tasks.size() == 1) {
            return transfer;
        }
        asked = tasks.stream()
                .flatMap(task -> task.sources().stream())
                .filter(copy -> !copy.isEnded() && copy.member().equals(first.member()))
                .toList();
        return transfer.forBatch(this)
                .within(moving.within(
                        ring,
                        copier.epoch(),
                        rest().in(keyspace.name()),
                        first.member().node(),
                        copier.environment().self()));
    }

    /** What the running transfer asks for. */
    Span rest() {
        Span first = asked.get(0).rest();
        return new Span(
                first.first(),
                first.afterKey(),
                asked.get(asked.size() - 1).range().last(),
                Optional.empty());
    }

    /**
     * A page without a flaw is durable.
     *
     * @param last its last record, if more follow
     */
    void copied(Optional<Entry> last) {
        for (SourceCopy copy : asked) {
            if (last.isEmpty() || copy.range().last().compareTo(last.get().token()) < 0) {
                copy.copied(copy.rest());
                copy.end();
            } else if (copy.rest().contains(last.get())) {
                copy.copied(copy.rest().after(last.get()));
            }
        }
        fullPages += last.isEmpty() ? 0 : 1;
        parts = fullPages < PAGES_WHEN_FULL ? 1 : PARTS_WHEN_FULL;
    }

    /** A page had a flaw, or its source ignored the gaps. Nothing of it counts. */
    void fallApart() {
        parts = tasks.size();
    }

    /** The batches that take its place after a transfer, in order. */
    public List<RangeBatch> parts() {
        int count = Math.min(parts, tasks.size());
        if (count == 1) {
            return List.of(this);
        }
        return LongStream.range(0, count)
                .mapToObj(i -> tasks.subList((int) (i * tasks.size() / count), (int) ((i + 1) * tasks.size() / count)))
                .map(RangeBatch::new)
                .toList();
    }
}
