package io.annulus.rig.load;

import java.util.concurrent.TimeUnit;
import java.util.function.ObjDoubleConsumer;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;

/** Latencies with three significant digits. Values above two minutes count as two minutes. */
public final class LatencyHistogram {

    private static final long MAX_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final int DIGITS = 3;

    private final Histogram histogram;

    private LatencyHistogram(Histogram histogram) {
        this.histogram = histogram;
    }

    /** A histogram that any number of threads may record into. */
    public static LatencyHistogram shared() {
        return new LatencyHistogram(new AtomicHistogram(100, MAX_NANOS, DIGITS));
    }

    /** A histogram for one thread, precise enough for calls that take less than a microsecond. */
    public static LatencyHistogram local() {
        return new LatencyHistogram(new Histogram(1, MAX_NANOS, DIGITS));
    }

    public void record(long nanos) {
        histogram.recordValue(Math.max(0, Math.min(nanos, MAX_NANOS)));
    }

    public void add(LatencyHistogram other) {
        histogram.add(other.histogram);
    }

    public long count() {
        return histogram.getTotalCount();
    }

    /** In nanoseconds, for a percentage from 0 to 100. */
    public long percentile(double percent) {
        return histogram.getValueAtPercentile(percent);
    }

    /** Reports fields such as {@code read_p99_us}, unless the histogram is empty. */
    public void report(String prefix, ObjDoubleConsumer<String> fields) {
        if (count() > 0) {
            fields.accept(prefix + "_p50_us", percentile(50) / 1e3);
            fields.accept(prefix + "_p99_us", percentile(99) / 1e3);
            fields.accept(prefix + "_p999_us", percentile(99.9) / 1e3);
            fields.accept(prefix + "_max_us", histogram.getMaxValue() / 1e3);
        }
    }
}
