package io.annulus.monitoring.metrics;

import static io.annulus.monitoring.metrics.Metric.counter;
import static io.annulus.monitoring.metrics.Metric.gauge;

import io.annulus.api.Annulus;
import io.annulus.api.HintStatus;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.spi.health.Quorums;
import io.annulus.spi.ring.RingKeyspaces;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The node among the others, as it sees them itself. */
final class ClusterMetrics {

    static final List<Metric> ALL = List.of(
            gauge(
                    "annulus_serving",
                    "1 if the node is serving requests, otherwise 0.",
                    figures -> Stream.of(Sample.of(figures.annulus()
                            .map(annulus -> annulus.status().serving())
                            .orElse(false)))),
            gauge(
                    "annulus_info",
                    "Always 1. The labels are node_name, cluster_name and own_region, which is empty without links.",
                    ClusterMetrics::info),
            gauge(
                    "annulus_standing",
                    "1 for the node's current ring state, 0 for the other states.",
                    of(annulus -> Stream.of(Standing.values())
                            .map(standing ->
                                    Sample.of(annulus.ring().standing() == standing, "standing", Words.of(standing))))),
            gauge(
                    "annulus_problems",
                    "Number of this node's problems that need an operator. Run kv:doctor for details.",
                    one(annulus -> annulus.problems().size())),
            gauge(
                    "annulus_problem",
                    "Number of this node's problems by kind and impact. Kinds without a problem have no series.",
                    of(ClusterMetrics::problems)),
            gauge(
                    "annulus_cluster_problem",
                    "Number of the cluster's problems that have lasted 5 s, by kind and severity. Kinds without a problem have no series.",
                    of(ClusterMetrics::alarms)),
            gauge(
                    "annulus_members",
                    "Ring members by status, as this node sees them. A member in maintenance counts only as maintenance, whether up or down.",
                    of(ClusterMetrics::members)),
            gauge(
                    "annulus_ring_epoch",
                    "Ring epoch in use. A lasting difference between nodes means that they cannot reach each other.",
                    one(annulus -> annulus.ring().ring().map(Ring::epoch).orElse(0L))),
            gauge(
                    "annulus_keys_without_quorum_ratio",
                    "Fraction of keys whose default reads or writes fail because too few replicas are up or accept writes.",
                    of(ClusterMetrics::withoutQuorum)),
            gauge(
                    "annulus_hint_bytes",
                    "Bytes of hints waiting for hinted handoff, by target node.",
                    hints(HintStatus::bytes)),
            gauge(
                    "annulus_hint_oldest_seconds",
                    "Age of the oldest hint, by target node. NaN if the age is unknown after a restart.",
                    hints(kept ->
                            // Of an earlier life of the node nobody knows yet how old it is.
                            kept.oldestMillis() == Long.MAX_VALUE ? Double.NaN : kept.oldestMillis() / 1e3)),
            counter(
                    "annulus_tombstones_forgotten",
                    "Tombstones purged.",
                    one(annulus -> annulus.tombstones().forgotten())),
            gauge(
                    "annulus_tombstones_waiting",
                    "Tombstones that all replicas hold and that are waiting to be purged.",
                    one(annulus -> annulus.tombstones().waiting())));

    private static final String MAINTENANCE = "maintenance";

    private ClusterMetrics() {}

    /** The labels avoid node, cluster and region, which scrape configurations often set. */
    private static Stream<Sample> info(Figures figures) {
        return figures.annulus().stream()
                .map(annulus -> Sample.of(
                        1,
                        "node_name",
                        annulus.status().self().node().name(),
                        "cluster_name",
                        figures.clusterName(),
                        "own_region",
                        figures.region()));
    }

    private static Stream<Sample> withoutQuorum(Annulus annulus) {
        ToDoubleFunction<KeyspaceSettings> failing = Quorums.failing(annulus);
        return RingKeyspaces.of(annulus).stream()
                .map(keyspace -> Sample.of(failing.applyAsDouble(keyspace), "keyspace", keyspace.name()));
    }

    private static Stream<Sample> problems(Annulus annulus) {
        return countsByKind(
                annulus.diagnose().stream().map(problem -> Map.entry(problem.kind(), Words.of(problem.impact()))),
                "impact");
    }

    private static Stream<Sample> alarms(Annulus annulus) {
        return countsByKind(
                annulus.clusterProblems().stream()
                        .filter(ClusterProblem::isAlarm)
                        .map(problem -> Map.entry(problem.kind(), Words.of(problem.severity()))),
                "severity");
    }

    /** @param problems the kind of each, and its value of a second label */
    private static Stream<Sample> countsByKind(Stream<Map.Entry<String, String>> problems, String label) {
        return problems
                .collect(Collectors.groupingBy(problem -> problem, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(count -> Sample.of(
                        count.getValue(),
                        "kind",
                        count.getKey().getKey(),
                        label,
                        count.getKey().getValue()));
    }

    private static Stream<Sample> members(Annulus annulus) {
        Set<NodeId> away = annulus.maintenance().keySet();
        Set<NodeId> named = annulus.ring().ring().stream()
                .flatMap(ring -> ring.members().stream().map(RingMember::node))
                .collect(Collectors.toSet());
        Map<String, Long> counts = annulus.members().stream()
                .filter(view -> named.contains(view.member().node()))
                .collect(Collectors.groupingBy(
                        view -> away.contains(view.member().node()) ? MAINTENANCE : Words.of(view.status()),
                        Collectors.counting()));
        return Stream.concat(Stream.of(MemberStatus.values()).map(Words::of), Stream.of(MAINTENANCE))
                .map(status -> Sample.of(counts.getOrDefault(status, 0L), "status", status));
    }

    private static Function<Figures, Stream<Sample>> hints(ToDoubleFunction<HintStatus> value) {
        return of(annulus -> annulus.hints().entrySet().stream()
                .map(entry -> Sample.of(
                        value.applyAsDouble(entry.getValue()),
                        "owner",
                        entry.getKey().name())));
    }

    static Function<Figures, Stream<Sample>> one(ToDoubleFunction<Annulus> value) {
        return of(annulus -> Stream.of(Sample.of(value.applyAsDouble(annulus))));
    }

    static Function<Figures, Stream<Sample>> of(Function<Annulus, Stream<Sample>> samples) {
        return figures -> figures.annulus().stream().flatMap(samples);
    }
}
