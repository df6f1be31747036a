package io.annulus.api;

import java.util.ArrayList;
import java.util.List;

/**
 * A latency histogram. Each microsecond below 8 has a bucket. Above that, each power of two has eight, as in HdrHistogram (Tene), so a
 * reported latency is at most an eighth too high.
 *
 * @param counts the samples in each bucket; omitted buckets at the end are empty
 * @param totalMicros the sum of all samples
 */
public record Latencies(List<Long> counts, long totalMicros) {

    /** The number of buckets. The last ends at 17 minutes, and also counts longer samples. */
    public static final int BUCKETS = 224;

    private static final int PART_BITS = 3;
    private static final int PARTS = 1 << PART_BITS;

    public Latencies {
        counts = List.copyOf(counts);
        if (counts.size() > BUCKETS) {
            throw new IllegalArgumentException(
                    "The histogram has " + counts.size() + " buckets; the limit is " + BUCKETS + ".");
        }
    }

    /** The bucket of a time; 0 for a negative one. */
    public static int bucketOf(long micros) {
        if (micros < PARTS) {
            return (int) Math.max(0, micros);
        }
        int power = Long.SIZE - 1 - Long.numberOfLeadingZeros(micros);
        int part = (int) (micros >>> (power - PART_BITS)) & (PARTS - 1);
        return Math.min(BUCKETS - 1, (power - PART_BITS + 1) * PARTS + part);
    }

    /** The longest time, in microseconds, that falls into a bucket. */
    public static long longestOf(int bucket) {
        if (bucket < PARTS) {
            return bucket;
        }
        int shift = bucket / PARTS - 1;
        return ((long) (PARTS + bucket % PARTS + 1) << shift) - 1;
    }

    /** The samples added since an earlier snapshot of the same histogram. */
    public Latencies since(Latencies earlier) {
        List<Long> later = new ArrayList<>(counts);
        for (int i = 0; i < Math.min(later.size(), earlier.counts.size()); i++) {
            later.set(i, Math.max(0, later.get(i) - earlier.counts.get(i)));
        }
        return new Latencies(later, Math.max(0, totalMicros - earlier.totalMicros));
    }

    /** The number of samples. */
    public long count() {
        return counts.stream().mapToLong(Long::longValue).sum();
    }

    /** The number of samples up to a latency. Only buckets that end at or below it count. */
    public long within(long micros) {
        long sum = 0;
        for (int i = 0; i < counts.size() && longestOf(i) <= micros; i++) {
            sum += counts.get(i);
        }
        return sum;
    }

    /**
     * A percentile in microseconds, or 0 if there are no samples.
     *
     * @param part above 0 and at most 1, such as 0.99 for p99
     */
    public long percentile(double part) {
        if (!(part > 0 && part <= 1)) {
            throw new IllegalArgumentException(
                    "Quantile " + part + " must be greater than 0 and at most 1. For p99, use 0.99.");
        }
        long wanted = (long) Math.ceil(count() * part);
        long sum = 0;
        for (int i = 0; i < counts.size(); i++) {
            sum += counts.get(i);
            if (sum >= wanted && sum > 0) {
                return longestOf(i);
            }
        }
        return 0;
    }
}
