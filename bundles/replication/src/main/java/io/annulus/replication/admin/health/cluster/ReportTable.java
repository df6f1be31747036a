package io.annulus.replication.admin.health.cluster;

import io.annulus.api.cluster.NodeId;
import io.annulus.spi.message.HealthGossip.Report;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The latest report of each running node that has had a problem. The event loop changes it, and any thread may read {@link #all}. */
final class ReportTable {

    private static final int BUCKETS = Long.SIZE;

    private final Map<NodeId, Report> reports = new ConcurrentSkipListMap<>();

    /** In order of name. */
    Collection<Report> all() {
        return reports.values();
    }

    Optional<Report> of(NodeId node) {
        return Optional.ofNullable(reports.get(node));
    }

    /** Returns whether the report was news. */
    boolean offer(Report report) {
        boolean isNews = of(report.node())
                .filter(known -> known.version() >= report.version())
                .isEmpty();
        if (isNews) {
            reports.put(report.node(), report);
        }
        return isNews;
    }

    void removeIf(Predicate<NodeId> isGone) {
        reports.keySet().removeIf(isGone);
    }

    List<Integer> digests() {
        int[] digests = new int[BUCKETS];
        for (Report report : reports.values()) {
            digests[bucketOf(report.node())] +=
                    Long.hashCode((report.version() + report.node().name().hashCode()) * 0x9E3779B97F4A7C15L);
        }
        return IntStream.of(digests).boxed().toList();
    }

    /** A bit for each bucket that differs from another node's. */
    long differingFrom(List<Integer> others) {
        List<Integer> own = digests();
        long buckets = 0;
        for (int i = 0; i < Math.min(BUCKETS, others.size()); i++) {
            buckets |= own.get(i).equals(others.get(i)) ? 0 : 1L << i;
        }
        return buckets;
    }

    List<Report> in(long buckets) {
        return reports.values().stream()
                .filter(report -> (buckets >>> bucketOf(report.node()) & 1) == 1)
                .toList();
    }

    private static int bucketOf(NodeId node) {
        return Math.floorMod(node.name().hashCode(), BUCKETS);
    }
}
