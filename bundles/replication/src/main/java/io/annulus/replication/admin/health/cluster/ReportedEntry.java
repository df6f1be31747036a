package io.annulus.replication.admin.health.cluster;

import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.ClusterProblem.Severity;
import io.annulus.api.admin.Problem;
import io.annulus.spi.health.HealthVerdict;
import io.annulus.spi.health.ProblemText;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a problem that nodes report of themselves into an entry of the cluster's list. Pure. */
final class ReportedEntry {

    private static final Pattern END_OF_SENTENCE = Pattern.compile("(?<=\\.) (?=[A-Z]|kv:)");

    /** A word or two, such as "Storage:", name no cause. */
    private static final Pattern END_OF_CLAUSE = Pattern.compile("(?<=.{20})[:;] ");

    private static final int LONGEST_CAUSE = 120;

    private ReportedEntry() {}

    /** @param availability empty while this node has no ring */
    static ClusterProblem of(SameCauses.Shared shared, Optional<Availability> availability, boolean isNew) {
        Problem problem = shared.problem();
        Optional<Availability> quorums = availability.filter(it -> takesReplicas(shared, it.facts()));
        String nodes = ProblemText.names(shared.nodes());
        String effect = Stream.concat(
                        Stream.of("Calls through " + nodes + " fail.").filter(any -> problem.stopsService()),
                        quorums.map(Availability::effect).stream())
                .collect(Collectors.joining(" "));
        String[] parts = split(problem.message());
        return new ClusterProblem(
                problem.kind(),
                severity(problem, quorums.filter(Availability::failsCalls).isPresent()),
                shared.nodes(),
                nodes + ": " + sentence(parts[0]),
                effect.isEmpty() ? ClientEffects.of(problem) : effect,
                parts.length > 1 ? advice(shared, parts[1]) : runbook(problem),
                isNew);
    }

    /** The cause is the first sentence, or its first clause if it is long or the only one. */
    private static String[] split(String message) {
        String[] sentences = END_OF_SENTENCE.split(message, 2);
        String[] clauses = END_OF_CLAUSE.split(message, 2);
        boolean isTooMuch = sentences.length == 1 || sentences[0].length() > LONGEST_CAUSE;
        return isTooMuch && clauses[0].length() < sentences[0].length() ? clauses : sentences;
    }

    private static String advice(SameCauses.Shared shared, String rest) {
        String text = sentence(shared.isWordedAlike() ? capitalized(rest) : shared.reporter() + " reports: " + rest);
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
