package io.annulus.replication.admin.health.cluster;

import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.ClusterProblem.Severity;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeId;
import io.annulus.spi.health.HealthVerdict;
import io.annulus.spi.health.ProblemText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a problem that nodes report of themselves into an entry of the cluster's list. Pure. */
final class ReportedEntry {

    private ReportedEntry() {}

    /** @param availability empty while this node has no ring */
    static ClusterProblem of(
            SameCauses.Shared shared, Optional<Availability> availability, NodeId self, boolean isNew) {
        Problem problem = shared.problem();
        Optional<Availability> quorums = availability.filter(it -> takesReplicas(shared, it.facts()));
        String nodes = ProblemText.names(shared.nodes());
        String effect = Stream.concat(
                        Stream.of("Calls through " + nodes + " fail.").filter(any -> problem.stopsService()),
                        quorums.map(Availability::effect).stream())
                .collect(Collectors.joining(" "));
        List<String> parts = ProblemText.causeAndRest(problem.message());
        return new ClusterProblem(
                problem.kind(),
                severity(problem, quorums.filter(Availability::failsCalls).isPresent()),
                shared.nodes(),
                nodes + ": " + sentence(parts.get(0)),
                effect.isEmpty() ? ClientEffects.of(problem) : effect,
                parts.size() > 1 ? advice(shared, parts.get(1), self) : runbook(problem),
                isNew);
    }

    /** Says where to act, because the words are those of the reporter, which may be another node. */
    private static String advice(SameCauses.Shared shared, String rest, NodeId self) {
        List<NodeId> places = shared.isWordedAlike() ? shared.nodes() : List.of(shared.reporter());
        boolean isHere = shared.isWordedAlike() && places.contains(self);
        String text = (isHere ? "" : "On " + ProblemText.names(places) + ": ") + sentence(capitalized(rest));
        return text.contains("kv:") || text.contains("docs/") ? text : text + " " + runbook(shared.problem());
    }

    private static String runbook(Problem problem) {
        return "See '" + problem.kind() + "' in docs/runbooks/unhealthy.md.";
    }

    private static boolean takesReplicas(SameCauses.Shared shared, Availability.Facts facts) {
        return ClientEffects.isOfReads(shared.problem())
                || ClientEffects.isOfWrites(shared.problem())
                        && shared.nodes().stream().anyMatch(facts.withoutWrites()::contains);
    }

    private static Severity severity(Problem problem, boolean breaksQuorums) {
        if (HealthVerdict.isIntended(problem) || problem.kind().equals(Problem.STOPPING)) {
            return Severity.NOTE;
        }
        return breaksQuorums || ClientEffects.failsCalls(problem) ? Severity.ERROR : Severity.WARNING;
    }

    /** A command or a name keeps its case. */
    private static String capitalized(String text) {
        return text.matches("(?s)[a-z]+ .*") ? Character.toUpperCase(text.charAt(0)) + text.substring(1) : text;
    }

    private static String sentence(String text) {
        return text.endsWith(".") ? text : text + ".";
    }
}
