package io.annulus.rig.load;

import io.annulus.api.AnnulusException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;

/** Counts failed operations by type, effect and message, and by the time at which they were due. Any thread. */
public final class FailureCounts {
    private static final int MOST_KINDS = 64;
    private static final int PERIOD_SECONDS = 5;

    /** For each kind, the count in each period. */
    private final Map<String, Map<Long, Long>> kinds = new TreeMap<>();

    /** @param second when the operation was due, from the start of the run */
    synchronized void add(Throwable failure, long second) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        String type = cause.getClass().getSimpleName()
                + (cause instanceof AnnulusException known ? " (" + known.effect() + ")" : "");
        String kind = type + ": " + String.valueOf(cause.getMessage()).replaceAll("\\b\\d+\\b", "#");
        kinds.computeIfAbsent(
                        kinds.size() < MOST_KINDS || kinds.containsKey(kind) ? kind : type, any -> new TreeMap<>())
                .merge(second - second % PERIOD_SECONDS, 1L, Long::sum);
    }

    public synchronized boolean isEmpty() {
        return kinds.isEmpty();
    }

    public synchronized long total() {
        return kinds.values().stream().mapToLong(FailureCounts::sum).sum();
    }

    /** One line for each kind. Numbers in messages are replaced by {@code #}. */
    public synchronized List<String> lines() {
        return kinds.entrySet().stream()
                .map(kind -> String.format(
                        Locale.ROOT,
                        "%,d times %s By second: %s",
                        sum(kind.getValue()),
                        kind.getKey(),
                        kind.getValue()))
                .toList();
    }

    private static long sum(Map<Long, Long> periods) {
        return periods.values().stream().mapToLong(Long::longValue).sum();
    }
}
