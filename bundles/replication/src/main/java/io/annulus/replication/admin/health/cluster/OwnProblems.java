package io.annulus.replication.admin.health.cluster;

import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.Problem;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.health.ProblemText;
import io.annulus.spi.message.HealthGossip.Report;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds out which of this node's problems last, and publishes those. It counts samples and not time, because a pause of the process makes no
 * problem last. Owned by the event loop, except where noted.
 */
final class OwnProblems {

    static final int LASTING_SECONDS = 5;

    private static final int MOST_PROBLEMS = 8;
    private static final int MOST_CHARACTERS = 1_000;

    /** The least time between two reports, so that a state which flaps does not flood the cluster. */
    private static final int PAUSE_SECONDS = 3;

    /** New numbers in a text are published at most this often, and less often in a cluster of over 100 nodes. */
    private static final int REFRESH_SECONDS = 10;

    /** The problems of this node at one moment, the worst first. */
    record Sample(List<Problem> problems, boolean refusesWrites) {}

    private record Lasting(Set<String> kinds, long nanos) {}

    private final NodeContext node;
    private final ReportTable table;
    private final ReportGossip gossip;
    private Map<String, Integer> samplesByKind = Map.of();
    private Optional<Report> published = Optional.empty();
    private long samplesSincePublished = PAUSE_SECONDS;

    /** Written on the event loop, read by any thread. */
    private volatile Lasting lasting;

    OwnProblems(NodeContext node, ReportTable table, ReportGossip gossip) {
        this.node = node;
        this.table = table;
        this.gossip = gossip;
        this.lasting = new Lasting(Set.of(), node.now());
    }

    /** Any thread. Without recent samples nothing counts as new, because the event loop may be stuck. */
    boolean isNew(Problem problem) {
        Lasting known = lasting;
        return !isLasting(problem, known.kinds()) && node.millisSince(known.nanos()) < LASTING_SECONDS * 1_000L;
    }

    /** Call it once a second. */
    void take(Sample sample) {
        Map<String, Integer> before = samplesByKind;
        samplesByKind = new HashMap<>();
        sample.problems()
                .forEach(problem -> samplesByKind.put(problem.kind(), before.getOrDefault(problem.kind(), 0) + 1));
        Set<String> kinds = samplesByKind.keySet().stream()
                .filter(kind -> samplesByKind.get(kind) > LASTING_SECONDS)
                .collect(Collectors.toUnmodifiableSet());
        lasting = new Lasting(kinds, node.now());
        List<Problem> problems = SameCauses.ofOneNode(sample.problems(), sample.refusesWrites()).stream()
                // Each node works out the quorums for itself.
                .filter(problem -> isLasting(problem, kinds) && !problem.kind().equals(Problem.READS))
                .sorted(Comparator.comparing(problem -> !ClientEffects.failsCalls(problem)
                        && !ClientEffects.isOfWrites(problem)
                        && !ClientEffects.isOfReads(problem)))
                .limit(MOST_PROBLEMS)
                .map(OwnProblems::shortened)
                .toList();
        publish(problems, sample.refusesWrites() && problems.stream().anyMatch(ClientEffects::isOfWrites));
    }

    private static boolean isLasting(Problem problem, Set<String> kinds) {
        return kinds.contains(problem.kind())
                || problem.impact() == Problem.Impact.NEEDS_RESTART
                || problem.kind().equals(ClusterProblem.CALLS);
    }

    /** A report of an earlier incarnation that comes back from a neighbour is replaced too. */
    private void publish(List<Problem> problems, boolean refusesWrites) {
        Optional<Report> known = table.of(node.self());
        samplesSincePublished++;
        boolean isCurrent = known.isEmpty()
                ? problems.isEmpty()
                : known.equals(published)
                        && known.get().refusesWrites() == refusesWrites
                        && isRecent(known.get(), problems);
        if (!isCurrent && samplesSincePublished >= PAUSE_SECONDS) {
            long version =
                    Math.max(node.clock().millis(), known.map(Report::version).orElse(0L) + 1);
            published = Optional.of(new Report(node.self(), version, refusesWrites, problems));
            samplesSincePublished = 0;
            gossip.offer(published.get());
        }
    }

    private boolean isRecent(Report report, List<Problem> problems) {
        return report.problems().equals(problems)
                || outline(report.problems()).equals(outline(problems))
                        && samplesSincePublished
                                < Math.max(
                                        REFRESH_SECONDS,
                                        node.membership().members().size() / REFRESH_SECONDS);
    }

    private static List<Problem> outline(List<Problem> problems) {
        return problems.stream()
                .map(problem -> new Problem(problem.kind(), problem.impact(), ProblemText.headline(problem.message())))
                .toList();
    }

    private static Problem shortened(Problem problem) {
        return problem.message().length() <= MOST_CHARACTERS
                ? problem
                : new Problem(
                        problem.kind(),
                        problem.impact(),
                        problem.message().substring(0, MOST_CHARACTERS) + "... kv:doctor on that node has the rest.");
    }
}
