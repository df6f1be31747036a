package io.annulus.benchmarks.scale;

import io.annulus.api.NodeReport;
import io.annulus.api.type.SetView;
import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.rig.load.NumberedKeys;
import io.annulus.rig.process.LocalCluster;
import java.io.IOException;
import java.util.Collection;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Measures the bytes that three nodes send and log for one addition to a set, at two sizes given as arguments. The additions are made
 * one after the other, from one write of the whole state to a later one, so that the average includes their exact share. The bytes sent are those of all messages.
 */
public final class SetAdditions {
    private static final int NODES = 3;
    private static final int REPORT_MILLIS = 5_000;
    private static final int AT_ONCE = 1_000;
    private static final double MOST_RATIO = 1.25;

    private record Cost(double sent, double logged) {}

    private SetAdditions() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int smallSize = Integer.parseInt(arguments[0]);
        int largeSize = Integer.parseInt(arguments[1]);
        try (LocalCluster nodes = Rings.of(NODES, Rings.CAUSAL).start()) {
            Cost small = measure(nodes, smallSize);
            Cost large = measure(nodes, largeSize);
            ScaleRow.print(
                    String.format(
                            Locale.ROOT,
                            "adding one element to a set of %,d, against one of %,d; 3 nodes together",
                            largeSize,
                            smallSize),
                    "bytes sent and logged do not depend on the set's size",
                    large.sent() <= MOST_RATIO * small.sent() && large.logged() <= MOST_RATIO * small.logged(),
                    "%,.0f B sent and %,.0f B logged, against %,.0f and %,.0f",
                    large.sent(),
                    large.logged(),
                    small.sent(),
                    small.logged());
        }
    }

    private static Cost measure(LocalCluster nodes, int size) {
        SetView set = Rings.keyspace(nodes, 0).set(NumberedKeys.key(size));
        for (int from = 0; from < size; from += AT_ONCE) {
            IntStream.range(from, Math.min(size, from + AT_ONCE))
                    .mapToObj(i -> set.add(NumberedKeys.key(i)).toCompletableFuture())
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        int first = addUntilRewrite(set, size, size);
        Cost before = total(nodes);
        int end = addUntilRewrite(set, first, first + size / 10);
        int additions = end - first;
        Cost after = total(nodes);
        int elements = set.get().toCompletableFuture().join().size();
        if (elements != end) {
            throw new IllegalStateException("The set has " + elements + " elements, not " + end + ".");
        }
        return new Cost((after.sent() - before.sent()) / additions, (after.logged() - before.logged()) / additions);
    }

    /** Adds the elements from {@code from} on, at least up to {@code least}, until the whole state is written. Returns the set's size. */
    private static int addUntilRewrite(SetView set, int from, int least) {
        int next = from;
        int siblings;
        do {
            siblings = set.add(NumberedKeys.key(next++))
                    .toCompletableFuture()
                    .join()
                    .siblings();
        } while (next < least || siblings > 1);
        return next;
    }

    private static Cost total(LocalCluster nodes) {
        Collection<NodeReport> reports = nodes.embedded(0)
                .annulus()
                .reports(REPORT_MILLIS)
                .toCompletableFuture()
                .join()
                .values();
        if (reports.size() != NODES) {
            throw new IllegalStateException("Only " + reports.size() + " nodes sent a report.");
        }
        return new Cost(
                reports.stream()
                        .mapToLong(report -> report.figure("transport.sent.bytes"))
                        .sum(),
                reports.stream()
                        .mapToLong(report -> report.figure("storage.logged.bytes"))
                        .sum());
    }
}
