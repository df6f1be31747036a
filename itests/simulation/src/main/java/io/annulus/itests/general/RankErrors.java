package io.annulus.itests.general;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** By how much wrong clocks can have moved the ranks of writes. It remembers its results, so it serves one check. */
final class RankErrors {

    private final Stage stage;
    private final Map<Write, ClockErrors.Bounds> errors = new HashMap<>();
    private final Map<Key, NavigableMap<Long, Long>> leads = new HashMap<>();

    RankErrors(Stage stage) {
        this.stage = stage;
    }

    /** How far the rank of one write can have moved up against that of a later one. */
    long nanosBetween(Write earlier, Write later) {
        return leadNanos(earlier) + of(later).behindNanos();
    }

    /** The same for an import, which is stamped by the clocks of its last seconds, and above the earlier writes of its key. */
    long nanosAfterImport(long endNanos, Write later) {
        return greatestLead(Stream.concat(
                        Stream.of(stage.clocks.of(stage.world.nodes(), endNanos - 2 * Ledger.CLOCK_NANOS, endNanos)),
                        stage.ledger
                                .writes(later.key)
                                .filter(write -> write.startNanos < endNanos)
                                .map(this::of)))
                + of(later).behindNanos();
    }

    /** A version is stamped above those that it saw, so it inherits the error of any earlier write of its key. */
    private long leadNanos(Write write) {
        Map.Entry<Long, Long> lead =
                leads.computeIfAbsent(write.key, this::leadsByStart).lowerEntry(write.end);
        return lead == null ? 0 : lead.getValue();
    }

    /** The greatest lead among the writes of a key that had begun by each moment. */
    private NavigableMap<Long, Long> leadsByStart(Key key) {
        NavigableMap<Long, Long> byStart = new TreeMap<>();
        stage.ledger
                .writes(key)
                .forEach(write -> byStart.merge(write.start, of(write).aheadNanos(), Math::max));
        long greatest = Long.MIN_VALUE;
        for (Map.Entry<Long, Long> lead : byStart.entrySet()) {
            greatest = Math.max(greatest, lead.getValue());
            lead.setValue(greatest);
        }
        return byStart;
    }

    private static long greatestLead(Stream<ClockErrors.Bounds> all) {
        return all.mapToLong(ClockErrors.Bounds::aheadNanos).max().orElse(0);
    }

    /** Any node may have stamped it, or have passed its time on to the one that did. */
    private ClockErrors.Bounds of(Write write) {
        return errors.computeIfAbsent(
                write,
                any -> stage.clocks.of(stage.world.nodes(), write.rankNanos - Ledger.CLOCK_NANOS, write.endNanos));
    }
}
