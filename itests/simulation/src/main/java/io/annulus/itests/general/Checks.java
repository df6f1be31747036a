package io.annulus.itests.general;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Counts the checks that an excuse can cover, and those that one did cover, whether or not they would have failed. */
public final class Checks {

    private final Map<Excuse, Long> excused = new EnumMap<>(Excuse.class);
    private long total;
    private long outageSeconds;

    /** Counts one check, and returns whether it must be made. */
    boolean isOwed(Optional<Excuse> excuse) {
        excuse.ifPresentOrElse(this::skip, () -> total++);
        return excuse.isEmpty();
    }

    void skip(Excuse excuse) {
        total++;
        excused.merge(excuse, 1L, Long::sum);
    }

    /** Counts a second in which default calls through a node had been failing for so long that the others owed an alarm. */
    void countOutage() {
        outageSeconds++;
    }

    void add(Checks other) {
        outageSeconds += other.outageSeconds;
        total += other.total;
        other.excused.forEach((excuse, count) -> excused.merge(excuse, count, Long::sum));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Checks that && total == that.total && excused.equals(that.excused);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(total);
    }

    @Override
    public String toString() {
        return "Excused: "
                + share(excused.values().stream().mapToLong(Long::longValue).sum()) + " of " + total + " checks"
                + excused.entrySet().stream()
                        .map(cause -> ", " + cause.getKey().text() + " " + share(cause.getValue()))
                        .collect(Collectors.joining())
                + (outageSeconds == 0 ? "" : ". Alarms were owed for " + outageSeconds + " s");
    }

    private String share(long count) {
        return String.format(Locale.ROOT, "%.2f%%", 100.0 * count / Math.max(1, total));
    }
}
