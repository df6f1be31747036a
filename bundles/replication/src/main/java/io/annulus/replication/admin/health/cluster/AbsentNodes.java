package io.annulus.replication.admin.health.cluster;

import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.ClusterProblem.Severity;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.spi.health.ProblemText;
import io.annulus.spi.metadata.Leavers;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Movement;
import io.annulus.support.peer.Majority;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The entries for nodes that are down or in maintenance, at one moment. Immutable. */
final class AbsentNodes {

    private static final long MINUTE_MILLIS = 60_000;

    private final Ring ring;
    private final Availability availability;
    private final Map<NodeId, Long> maintenance;

    /** The nodes that the ring needs and that are down, with the time since each was last up. */
    private final Map<NodeId, Long> silentMillis = new TreeMap<>();

    /** Those that raise an alarm. Maintenance excuses a node only while the quorums hold. */
    private final List<NodeId> missed;

    private final List<NodeId> joiners;

    AbsentNodes(Availability availability, List<MemberView> views, Map<NodeId, Long> maintenance) {
        this.ring = availability.facts().ring();
        this.availability = availability;
        this.maintenance = maintenance;
        Set<NodeId> down = availability.facts().down();
        down.forEach(node -> silentMillis.put(node, Long.MAX_VALUE));
        views.forEach(view -> silentMillis.replace(view.member().node(), view.silentMillis()));
        missed = silentMillis.keySet().stream()
                .filter(node -> availability.failsCalls() || !maintenance.containsKey(node))
                .toList();
        Set<NodeId> members = ring.members().stream().map(RingMember::node).collect(Collectors.toSet());
        joiners = ring.targetMembers().stream()
                .filter(member -> !members.contains(member.node()) && !ring.isDead(member))
                .map(RingMember::node)
                .filter(missed::contains)
                .toList();
    }

    /** The nodes that a ring needs and that are marked down. A node that has left the ring, or only served clients, may be gone for good. */
    static Set<NodeId> downIn(Ring ring, List<MemberView> views) {
        Set<NodeId> down =
                new TreeSet<>(new Leavers(AgreedValues.of(ring)).jobs().keySet());
        Stream.concat(ring.members().stream(), ring.targetMembers().stream())
                .forEach(member -> down.add(member.node()));
        views.stream()
                .filter(view -> view.status() != MemberStatus.DOWN)
                .forEach(view -> down.remove(view.member().node()));
        return down;
    }

    /** Whether a problem only follows from a node that is down, and so needs no entry of its own. */
    boolean explains(Problem problem) {
        List<NodeId> suspects = switch (problem.kind()) {
            case Problem.HINTS, "disposable" -> missed;
            case Problem.VOTERS -> hasVoters() ? List.of() : missed;
            case Problem.JOB -> joiners;
            default -> List.of();
        };
        if (suspects.isEmpty()) {
            return false;
        }
        Set<String> words = Set.copyOf(List.of(problem.message().split("\\.*[^\\w.-]+|\\.+$")));
        return suspects.stream().map(NodeId::name).anyMatch(words::contains);
    }

    /** @param lossAdvice is asked only if a member is missed */
    Stream<ClusterProblem> entries(Supplier<String> lossAdvice) {
        return Stream.of(outage(lossAdvice), inMaintenance(true), inMaintenance(false))
                .flatMap(Optional::stream);
    }

    private Optional<ClusterProblem> outage(Supplier<String> lossAdvice) {
        if (missed.isEmpty()) {
            return Optional.empty();
        }
        LongSummaryStatistics silence =
                missed.stream().mapToLong(silentMillis::get).summaryStatistics();
        boolean isLong = silence.getMin() >= 2 * MINUTE_MILLIS && silence.getMin() < Long.MAX_VALUE;
        String effect =
                availability.effect() + (hasVoters() ? "" : " The ring cannot change, because too few voters are up.");
        String advice = (missed.size() == 1 ? "Start the node" : "Start the nodes") + ", or fix the network.";
        Optional<Movement> stuck = Movement.of(ring).filter(any -> !joiners.isEmpty());
        if (stuck.isPresent()) {
            effect += " Job " + stuck.get().id() + " is stuck, because it adds " + ProblemText.names(joiners)
                    + " to the ring.";
            advice += " To give up the join, run kv:job --cancel " + stuck.get().id() + ".";
        }
        return Optional.of(new ClusterProblem(
                ClusterProblem.DOWN,
                availability.failsCalls() ? Severity.ERROR : Severity.WARNING,
                missed,
                subject(missed) + " down" + (isLong ? ", for " + duration(silence.getMin()) + " now." : "."),
                effect,
                areGivenUp()
                        ? "The ring is replacing or removing " + ProblemText.names(missed)
                                + ". kv:jobs shows the progress."
                        : missed.size() == joiners.size() ? advice : advice + " " + lossAdvice.get(),
                silence.getMax() < OwnProblems.LASTING_SECONDS * 1_000L));
    }

    private boolean areGivenUp() {
        return ring.members().stream()
                .filter(ring::isDead)
                .map(RingMember::node)
                .collect(Collectors.toSet())
                .containsAll(missed);
    }

    private boolean hasVoters() {
        return Majority.among(ring.voters(), voter -> !silentMillis.containsKey(voter.node()));
    }

    private Optional<ClusterProblem> inMaintenance(boolean isDown) {
        List<NodeId> nodes = maintenance.keySet().stream()
                .filter(node -> silentMillis.containsKey(node) == isDown && !missed.contains(node))
                .sorted()
                .toList();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        String left = duration(nodes.stream().mapToLong(maintenance::get).min().orElseThrow());
        return Optional.of(new ClusterProblem(
                ClusterProblem.MAINTENANCE,
                Severity.NOTE,
                nodes,
                subject(nodes) + (isDown ? " down for maintenance." : " in maintenance."),
                isDown ? availability.effect() : "Reads prefer other replicas.",
                "The maintenance ends in " + left
                        + (isDown
                                ? ", or when the node starts."
                                : ", with kv:maintenance off on the node, or with its restart."),
                false));
    }

    private static String subject(List<NodeId> nodes) {
        return ProblemText.names(nodes) + (nodes.size() == 1 ? " is" : " are");
    }

    /** In whole minutes or hours, so that the text seldom changes. */
    private static String duration(long millis) {
        long minutes = Math.max(1, Math.round((double) millis / MINUTE_MILLIS));
        return minutes < 120 ? minutes + " min" : minutes / 60 + " h";
    }
}
