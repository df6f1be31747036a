package io.annulus.replication.admin.health.cluster;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeId;
import io.annulus.spi.health.ProblemText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Merges problems that have one cause. Pure. */
final class SameCauses {

    private static final Pattern KEYSPACE = Pattern.compile("(?<=[Kk]eyspace ')[^']+(?=')");

    /**
     * A problem that some nodes have.
     *
     * @param reporter the node whose words these are
     * @param isWordedAlike whether all nodes use the same words, apart from numbers
     */
    record Shared(Problem problem, NodeId reporter, List<NodeId> nodes, boolean isWordedAlike) {}

    private SameCauses() {}

    /** Leaves out what follows from another problem of the node, and merges what differs only in its keyspace. */
    static List<Problem> ofOneNode(List<Problem> problems, boolean refusesWrites) {
        boolean isHung = problems.stream().anyMatch(problem -> problem.kind().equals(Problem.HUNG_DISK));
        boolean cannotCatchUp = refusesWrites || problems.stream().anyMatch(ClientEffects::isOfReads);
        Map<Problem, List<Problem>> alike = new LinkedHashMap<>();
        for (Problem problem : problems) {
            boolean follows = isHung && problem.kind().equals(Problem.SLOW_DISK)
                    || cannotCatchUp && problem.kind().equals("catching-up");
            if (!follows) {
                Problem key = keyspaceOf(problem).isEmpty()
                        ? problem
                        : worded(problem, ProblemText.withoutFigures(withoutKeyspaces(problem)));
                alike.computeIfAbsent(key, any -> new ArrayList<>()).add(problem);
            }
        }
        return alike.values().stream().map(SameCauses::merged).toList();
    }

    /** Merges the problems of different nodes whose causes have the same words. The first node in the map lends its words. */
    static List<Shared> ofNodes(Map<NodeId, List<Problem>> byNode) {
        Map<List<Object>, Map<NodeId, Problem>> alike = new LinkedHashMap<>();
        byNode.forEach((node, problems) -> {
            Map<Problem, Integer> occurrences = new HashMap<>();
            for (Problem problem : problems) {
                Problem cause = worded(
                        problem,
                        ProblemText.withoutFigures(
                                ProblemText.causeAndRest(problem.message()).get(0)));
                List<Object> key = List.of(cause, occurrences.merge(cause, 1, Integer::sum));
                alike.computeIfAbsent(key, any -> new LinkedHashMap<>()).put(node, problem);
            }
        });
        return alike.values().stream().map(SameCauses::shared).toList();
    }

    private static Shared shared(Map<NodeId, Problem> byNode) {
        NodeId first = byNode.keySet().iterator().next();
        long wordings = byNode.values().stream()
                .map(problem -> ProblemText.withoutFigures(problem.message()))
                .distinct()
                .limit(2)
                .count();
        return new Shared(
                byNode.get(first), first, byNode.keySet().stream().sorted().toList(), wordings == 1);
    }

    private static Problem merged(List<Problem> alike) {
        Problem first = alike.get(0);
        List<String> others = alike.stream()
                .flatMap(problem -> keyspaceOf(problem).stream())
                .distinct()
                .skip(1)
                .toList();
        return others.isEmpty()
                ? first
                : worded(first, first.message() + " The same holds for " + ProblemText.keyspaces(others) + ".");
    }

    private static Optional<String> keyspaceOf(Problem problem) {
        return KEYSPACE.matcher(problem.message())
                .results()
                .map(MatchResult::group)
                .findFirst();
    }

    private static String withoutKeyspaces(Problem problem) {
        return KEYSPACE.matcher(problem.message()).replaceAll("");
    }

    private static Problem worded(Problem problem, String message) {
        return new Problem(problem.kind(), problem.impact(), message);
    }
}
