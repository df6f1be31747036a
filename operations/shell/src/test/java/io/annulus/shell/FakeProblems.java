package io.annulus.shell;

import io.annulus.api.Annulus;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.ClusterProblem.Severity;
import io.annulus.api.cluster.NodeId;
import io.annulus.spi.health.Owners;
import java.util.List;
import java.util.stream.Stream;

/** The problem list of a fake node. */
public final class FakeProblems {

    private FakeProblems() {}

    /** An entry for each of its own problems, each node in maintenance, and each other member of the ring that is down. */
    public static List<ClusterProblem> of(Annulus node) {
        NodeId self = node.status().self().node();
        Stream<ClusterProblem> own = node.problems().stream().map(text -> entry("other", Severity.WARNING, self, text));
        Stream<ClusterProblem> away = node.maintenance().keySet().stream()
                .map(member ->
                        entry(ClusterProblem.MAINTENANCE, Severity.NOTE, member, member + " is in maintenance."));
        Stream<ClusterProblem> down = node.ring().ring().stream()
                .flatMap(ring -> Owners.of(ring, node.members()).down().stream())
                .filter(member -> !node.maintenance().containsKey(member))
                .map(member -> entry(ClusterProblem.DOWN, Severity.WARNING, member, member + " is down."));
        return Stream.of(own, down, away).flatMap(entries -> entries).toList();
    }

    private static ClusterProblem entry(String kind, Severity severity, NodeId node, String cause) {
        return new ClusterProblem(kind, severity, List.of(node), cause, "Calls work.", "Fix it.", false);
    }
}
