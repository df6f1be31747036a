package io.annulus.itests.general;

import io.annulus.itests.general.Connectivity.Side;
import io.annulus.itests.general.EntryCall.Kind;
import io.annulus.itests.general.EntryCall.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The default calls on one key, which must behave as an entry of a map. It is judged once, after the run. */
final class EntryHistory {

    /** The shortest {@code tombstone.hours} of a run with purges. A value that has lost is purged like a tombstone. */
    private static final long KEPT_NANOS = 16_000_000_000L;

    private static final long PATIENCE_NANOS = 60_000_000_000L;

    final Key key;

    private final Stage stage;
    private final EntryPromises promises;
    private final List<EntryCall> calls = new ArrayList<>();
    private final Map<String, EntryCall> writers = new HashMap<>();
    private final Map<EntryCall, Set<EntryCall>> lineages = new HashMap<>();

    EntryHistory(Stage stage, Key key) {
        this.stage = stage;
        this.key = key;
        promises = new EntryPromises(stage, key, stage.world.nanos(), calls);
    }

    int size() {
        return calls.size();
    }

    void add(EntryCall call) {
        calls.add(call);
    }

    void end(EntryCall call, Outcome outcome) {
        call.outcome = outcome;
        call.isOvertaken = !call.call.isCurrent();
        call.end = stage.tick();
        call.endNanos = stage.world.nanos();
        call.appliedNanos = call.isDone() ? call.endNanos : Long.MAX_VALUE;
    }

    void judge() {
        List<EntryCall> writes =
                calls.stream().filter(EntryCall::mayHaveWritten).toList();
        writes.forEach(write -> write.value.ifPresent(value -> writers.put(value, write)));
        calls.forEach(this::requireReply);
        List<EntryCall> reads = calls.stream().filter(EntryCall::hasRead).toList();
        if (!reads.stream().allMatch(this::showsWrittenValues)) {
            return;
        }
        for (EntryCall read : reads) {
            List<EntryCall> reached = writes.stream()
                    .filter(write -> promises.reaches(write, read))
                    .toList();
            List<EntryCall> owed = reached.stream()
                    .filter(write -> promises.excuse(write, read).isEmpty())
                    .toList();
            if (!reached.isEmpty()) {
                // Each read counts as one check, of the last write.
                stage.checks.isOwed(promises.excuse(reached.get(reached.size() - 1), read));
            }
            requireLatest(read, owed, writes);
            requireCause(read);
            owed.stream().filter(EntryCall::isDone).forEach(write -> requireKept(read, write, writes));
        }
        calls.stream()
                .filter(call -> call.isDone()
                        && call.side.filter(side -> side.hasMajorityOf(key)).isPresent())
                .collect(Collectors.groupingBy(call -> call.side.get(), LinkedHashMap::new, Collectors.toList()))
                .forEach((side, inside) -> requireRegister(side, inside, writes));
    }

    private void requireReply(EntryCall call) {
        if (call.outcome == Outcome.PENDING
                && call.process.isRunning()
                && stage.world.nanos() - call.startNanos > PATIENCE_NANOS) {
            stage.violation("writable", call + " of " + key + " never returned");
        }
    }

    /** Only the last result of an update's function may be stored. */
    private boolean showsWrittenValues(EntryCall read) {
        for (String value : read.values.orElse(read.seen)) {
            EntryCall writer = writers.get(value);
            if (writer == null) {
                report("origin", read, "shows " + value + ", which was refused, or computed and then computed again");
                return false;
            }
            writer.appliedNanos = Math.min(writer.appliedNanos, read.endNanos);
            if (read.kind == Kind.GET && read.seen.equals(List.of(value)) && !read.isOvertaken) {
                writer.firstReader =
                        writer.firstReader.filter(first -> first.end < read.end).or(() -> Optional.of(read));
            }
        }
        return true;
    }

    /** A read returns nothing that an owed write has beaten, and never drops an update in silence. */
    private void requireLatest(EntryCall read, List<EntryCall> owed, List<EntryCall> writes) {
        List<EntryCall> shown = read.seen.isEmpty()
                ? writes.stream()
                        .filter(write -> write.kind == Kind.DELETE && write.start < read.end)
                        .toList()
                : writersOf(read.seen);
        int needed = read.seen.size() > 1 ? 2 : 1;
        long current = IntStream.range(0, shown.size())
                .filter(i -> !isBeaten(shown.get(shown.size() - 1 - i), owed))
                .limit(needed)
                .count();
        boolean mayBeEmpty = read.seen.isEmpty() && owed.stream().allMatch(write -> write.kind == Kind.DELETE);
        if (!mayBeEmpty && current < needed) {
            report("latest", read, "is behind " + owed.subList(Math.max(0, owed.size() - 3), owed.size()));
        }
        if (read.seen.size() == 1) {
            Set<EntryCall> lineage = lineageOf(shown.get(0));
            owed.stream()
                    .filter(write -> write.kind == Kind.UPDATE && !lineage.contains(write))
                    .filter(update -> rootsOf(update).equals(rootsOf(shown.get(0))))
                    .filter(update -> !promises.mayBeImportedApartFrom(update, shown.get(0), read))
                    .forEach(update -> report("latest", read, "lacks " + update + ", and reports no conflict"));
        }
    }

    /** An update also loses to a plain write that beats what it was computed from. */
    private boolean isBeaten(EntryCall write, List<EntryCall> owed) {
        for (int i = owed.size() - 1; i >= 0; i--) {
            if (owed.get(i).isPlainWrite() && promises.beats(owed.get(i), write)) {
                return true;
            }
        }
        List<EntryCall> basis = writersOf(write.seen);
        return !basis.isEmpty() && basis.stream().allMatch(old -> isBeaten(old, owed));
    }

    /** A conflict needs an update that a fault or a link kept apart from its rival. */
    private void requireCause(EntryCall read) {
        List<EntryCall> shown = writersOf(read.seen);
        List<EntryCall> apart = shown.stream()
                .flatMap(write -> lineageOf(write).stream())
                .filter(write ->
                        !shown.stream().allMatch(other -> lineageOf(other).contains(write)))
                .toList();
        boolean hasCause = apart.stream().anyMatch(write -> write.kind == Kind.UPDATE)
                && apart.stream().anyMatch(write -> !wasConnected(write, read));
        if (shown.size() > 1
                && !hasCause
                && stage.checks.isOwed(apart.stream()
                        .flatMap(write -> promises.excuse(write, read).stream())
                        .findFirst())) {
            report("conflict", read, "finds a conflict, which nothing explains, between " + shown);
        }
    }

    private boolean wasConnected(EntryCall write, EntryCall read) {
        return write.call.region() == read.call.region() && write.wasOnWholeRing();
    }

    /** A value stays in {@code values()} until a write that can have seen it, or a purge. */
    private void requireKept(EntryCall read, EntryCall write, List<EntryCall> writes) {
        if (read.values.isEmpty() || write.value.isEmpty() || read.values.get().contains(write.value.get())) {
            return;
        }
        boolean mayBeReplaced = writes.stream()
                .anyMatch(other -> other != write
                        && other.start < read.end
                        && (!other.isDone() || other.end > write.start)
                        && (!wereApart(other, write) || mayHaveCrossedLink(write, other)));
        boolean mayBePurged = stage.plan.has(Ingredient.PURGE) && read.endNanos - write.startNanos > KEPT_NANOS;
        if (!mayBeReplaced && !mayBePurged) {
            report("kept", read, "has the values " + read.values.get() + " without " + write);
        }
    }

    /** Both sides of a partition can reach another region, whose full sync then brings each side the earlier writes of the other. */
    private boolean mayHaveCrossedLink(EntryCall write, EntryCall later) {
        return stage.plan.has(Ingredient.REGIONS) && write.end < later.start;
    }

    private static boolean wereApart(EntryCall one, EntryCall other) {
        return one.outcome != Outcome.PENDING
                && one.side.isPresent()
                && other.side.isPresent()
                && one.side.get() != other.side.get()
                && one.side.get().startTick == other.side.get().startTick;
    }

    /** Any write that was not settled when the side began may take effect among its calls. */
    private void requireRegister(Side side, List<EntryCall> inside, List<EntryCall> writes) {
        EntryCall first = inside.get(0);
        EntryCall last = inside.get(inside.size() - 1);
        List<EntryCall> unsettled = writes.stream()
                .filter(write -> !(write.isDone() && write.side.equals(Optional.of(side))))
                .filter(write -> !promises.owes(write, first)
                        || !write.wasOnWholeRing()
                                && !stage.checks.isOwed(promises.wrongClock(write, side.startNanos, last.endNanos)))
                .toList();
        new EntryRegister(inside, unsettled)
                .obstacle()
                .ifPresent(call -> report("register", call, "fits no order of the calls on a connected ring"));
    }

    /** A write, and those from which its value was computed. */
    private Set<EntryCall> lineageOf(EntryCall write) {
        Set<EntryCall> lineage = lineages.get(write);
        if (lineage == null) {
            lineage = new LinkedHashSet<>(List.of(write));
            for (EntryCall old : writersOf(write.seen)) {
                lineage.addAll(lineageOf(old));
            }
            lineages.put(write, lineage);
        }
        return lineage;
    }

    private Set<EntryCall> rootsOf(EntryCall write) {
        return lineageOf(write).stream().filter(old -> old.seen.isEmpty()).collect(Collectors.toSet());
    }

    private List<EntryCall> writersOf(List<String> values) {
        return values.stream()
                .flatMap(value -> Stream.ofNullable(writers.get(value)))
                .toList();
    }

    private void report(String checker, EntryCall call, String text) {
        stage.violation(checker, call + " of " + key + " " + text);
    }
}
