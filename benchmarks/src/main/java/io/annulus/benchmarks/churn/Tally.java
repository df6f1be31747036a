package io.annulus.benchmarks.churn;

import io.annulus.benchmarks.churn.KeyStory.Verdict;
import io.annulus.rig.load.LatencyHistogram;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Counts what became of the operations of all clients. Any thread. */
final class Tally {

    /** What clients do. */
    enum Step {
        /** A first write of a key. */
        PUT,
        /** A write that replaces what was just read. */
        UPDATE,
        /** A read while the load runs. */
        READ,
        /** A read of each key after it. */
        READ_BACK,
    }

    private static final int MOST_FAULTS_TOLD = 20;
    private static final DateTimeFormatter SECONDS = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    private final Map<Step, LatencyHistogram> latencies = new EnumMap<>(Step.class);
    private final Map<Step, long[]> done = new EnumMap<>(Step.class);
    private final Map<String, Failures> failures = new TreeMap<>();
    private final Map<String, Long> faults = new TreeMap<>();
    private long faultsTold;

    /** Failures of one kind. */
    private static final class Failures {
        private final String example;
        private final String first = now();
        private String last = first;
        private long count;

        Failures(String example) {
            this.example = example;
        }
    }

    Tally() {
        for (Step step : Step.values()) {
            latencies.put(step, LatencyHistogram.local());
            done.put(step, new long[2]);
        }
    }

    synchronized void succeeded(Step step, long nanos) {
        done.get(step)[0]++;
        latencies.get(step).record(nanos);
    }

    /** @param kind what failed how, in a few words; the message of the first of a kind is told */
    synchronized void failed(Step step, String kind, String message) {
        done.get(step)[1]++;
        Failures same = failures.computeIfAbsent(nameOf(step) + ": " + kind, any -> new Failures(message));
        same.count++;
        same.last = now();
    }

    /** A read showed what may not be. */
    synchronized void fault(Step step, Verdict verdict, String details) {
        faults.merge(nameOf(step) + ": " + nameOf(verdict), 1L, Long::sum);
        if (faultsTold++ < MOST_FAULTS_TOLD) {
            System.err.println(now() + " " + nameOf(step) + " " + nameOf(verdict) + ": " + details);
        }
    }

    synchronized boolean isFaultless() {
        return faults.isEmpty();
    }

    /** One line for whoever follows the run. */
    synchronized String progress() {
        long succeeded = done.values().stream().mapToLong(counts -> counts[0]).sum();
        long failed = done.values().stream().mapToLong(counts -> counts[1]).sum();
        return String.format(
                Locale.ROOT,
                "%s %,d done, %,d failed, %,d faults",
                now(),
                succeeded,
                failed,
                faults.values().stream().mapToLong(Long::longValue).sum());
    }

    synchronized String table() {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT, "%-10s %10s %8s %8s %8s %8s%n", "", "done", "failed", "p50 ms", "p99 ms", "max ms"));
        for (Step step : Step.values()) {
            LatencyHistogram times = latencies.get(step);
            text.append(String.format(
                    Locale.ROOT,
                    "%-10s %,10d %,8d %8.1f %8.1f %8.0f%n",
                    nameOf(step),
                    done.get(step)[0],
                    done.get(step)[1],
                    times.percentile(50) / 1e6,
                    times.percentile(99) / 1e6,
                    times.percentile(100) / 1e6));
        }
        failures.forEach((kind, same) -> text.append(String.format(
                Locale.ROOT,
                "%,d x %s, %s to %s, first: %s%n",
                same.count,
                kind,
                same.first,
                same.last,
                same.example)));
        faults.forEach((kind, count) -> text.append(String.format(Locale.ROOT, "FAULT %,d x %s%n", count, kind)));
        return text.toString();
    }

    private static String nameOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String now() {
        return LocalTime.now(ZoneId.systemDefault()).format(SECONDS);
    }
}
