package io.annulus.itests.soak.report;

import io.annulus.itests.soak.check.Elapsed;
import io.annulus.itests.soak.check.Findings;
import io.annulus.itests.soak.check.Growth;
import io.annulus.itests.soak.check.Sample;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** The clock of a run and all that it has seen. Samples and latencies have a fixed number a run, and the last 2,000 marks are kept. Any thread. */
public final class RunRecord {
    public static final String STALL = "stall";

    private static final int MAX_MARKS = 2_000;

    /** An event, or a stall of the machine. */
    public record Mark(String kind, String detail, long fromMillis, long untilMillis) {}

    /** The calls of one keyspace since the previous interval. */
    record Interval(
            String keyspace, long millis, double perSecond, double p50Millis, double p99Millis, double maxMillis) {}

    private final OffsetDateTime start = OffsetDateTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS);
    private final long startNanos = System.nanoTime();
    private final Findings findings = new Findings(row -> say("FINDING " + row));
    private final Findings explained = new Findings(row -> say("explained by " + row));
    private final List<Mark> marks = new CopyOnWriteArrayList<>();
    private final List<Sample> samples = new CopyOnWriteArrayList<>();
    private final List<Interval> intervals = new CopyOnWriteArrayList<>();
    private final Map<String, Recorder> latencies = new ConcurrentSkipListMap<>();
    private final Map<String, Long> totals = new ConcurrentSkipListMap<>();

    private volatile boolean interrupted;

    /** The wall-clock time, for reading the nodes' logs. */
    OffsetDateTime start() {
        return start;
    }

    /** Ignores errors from now on, because the nodes are about to be killed. */
    public void interrupt() {
        interrupted = true;
    }

    public boolean isInterrupted() {
        return interrupted;
    }

    public long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    public void say(String text) {
        System.out.printf(Locale.ROOT, "%7s  %s%n", Elapsed.time(millis()), text);
    }

    /** Fails the run, unless it was interrupted. */
    public void find(String kind, String node, String text) {
        if (!interrupted) {
            findings.add(millis(), kind, node, text);
        }
    }

    /** Fails the run, even an interrupted one, for each resource that keeps growing. */
    public void checkGrowth() {
        Growth.of(samples()).stream()
                .filter(Growth::keepsGrowing)
                .forEach(growth -> findings.add(millis(), "growth", growth.node(), growth.toString()));
    }

    public void explain(String event, String node, String text) {
        if (!interrupted) {
            explained.add(millis(), event, node, text);
        }
    }

    /** Marks the time from the given one until now. */
    public void mark(String kind, String detail, long fromMillis) {
        marks.add(new Mark(kind, detail, fromMillis, millis()));
        if (marks.size() > MAX_MARKS) {
            marks.remove(0);
        }
        say(kind + " ended after " + (millis() - fromMillis) + " ms: " + detail);
    }

    public void add(Sample sample) {
        samples.add(sample);
    }

    public void count(String what) {
        totals.merge(what, 1L, Long::sum);
    }

    public void latency(String keyspace, long nanos) {
        latencies.computeIfAbsent(keyspace, any -> new Recorder(2)).recordValue(nanos);
    }

    public void endInterval() {
        latencies.forEach((keyspace, recorder) -> {
            Histogram calls = recorder.getIntervalHistogram();
            double perSecond =
                    1e3 * calls.getTotalCount() / Math.max(1, calls.getEndTimeStamp() - calls.getStartTimeStamp());
            intervals.add(new Interval(
                    keyspace,
                    millis(),
                    perSecond,
                    calls.getValueAtPercentile(50) / 1e6,
                    calls.getValueAtPercentile(99) / 1e6,
                    calls.getMaxValue() / 1e6));
        });
    }

    public List<Findings.Row> findings() {
        return findings.rows();
    }

    public List<Sample> samples() {
        return List.copyOf(samples);
    }

    public List<Mark> marks() {
        return List.copyOf(marks);
    }

    public Map<String, Long> totals() {
        return new TreeMap<>(totals);
    }

    List<Findings.Row> explained() {
        return explained.rows();
    }

    List<Interval> intervals() {
        return List.copyOf(intervals);
    }
}
