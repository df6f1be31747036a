package io.annulus.replication.admin.health.cluster;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.ClusterProblem.Severity;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.replication.admin.health.NodeHealth;
import io.annulus.replication.admin.health.ServingMembers;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Routes;
import io.annulus.spi.health.LossAdvice;
import io.annulus.spi.health.Owners;
import io.annulus.spi.message.HealthGossip.Report;
import io.annulus.spi.runtime.Cancellable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the problem list of the cluster. The event loop keeps the reports current, and any thread asks for the list without waiting. */
public final class ClusterHealth {

    private static final int TICK_MILLIS = 1_000;
    private static final String SAMPLER = "the health report";

    /** Problems that only say that calls fail. They are listed if no other entry says why. */
    private static final Set<String> SYMPTOMS = Set.of(ClusterProblem.CALLS, Problem.READS);

    private static final Comparator<ClusterProblem> WORST_FIRST = Comparator.comparing(ClusterProblem::severity)
            .thenComparing(entry -> !entry.kind().equals(ClusterProblem.DOWN));

    private final Annulus annulus;
    private final NodeContext node;
    private final NodeHealth health;
    private final ServingMembers serving;
    private final ReportTable table = new ReportTable();
    private final ReportGossip gossip;
    private final OwnProblems own;
    private Cancellable timer = () -> {};
    private List<Problem> sampled = List.of();

    /** Set by the event loop, and cleared by the thread that takes the sample. */
    private volatile boolean isSampling;

    /** The last results, replaced by whichever thread finds other facts. */
    private volatile Optional<Availability> lastAvailability = Optional.empty();

    private volatile Optional<Map.Entry<LossAdvice, String>> lastAdvice = Optional.empty();

    public ClusterHealth(Annulus annulus, NodeContext node, NodeHealth health, ServingMembers serving) {
        this.serving = serving;
        this.annulus = annulus;
        this.node = node;
        this.health = health;
        this.gossip = new ReportGossip(node, table);
        this.own = new OwnProblems(node, table, gossip);
    }

    /** Event loop only. */
    public void register(Routes routes) {
        gossip.register(routes);
        node.knownCauses()
                .follow(other -> other.equals(node.self())
                        ? sampled
                        : table.of(other).map(Report::problems).orElse(List.of()));
        routes.add(() -> timer.cancel());
        timer = node.atNextTick(TICK_MILLIS, this::tick);
    }

    /** The worst first. */
    public List<ClusterProblem> problems() {
        OwnProblems.Sample sample = sample();
        Map<NodeId, List<Problem>> reported = new LinkedHashMap<>();
        reported.put(node.self(), SameCauses.ofOneNode(sample.problems(), sample.refusesWrites()));
        List<MemberView> views = annulus.members();
        List<Report> others = othersReports(views);
        others.forEach(report -> reported.put(report.node(), report.problems()));
        Optional<Availability> availability = availability(views, others, sample);
        Optional<AbsentNodes> absent = availability.map(it -> new AbsentNodes(it, views, annulus.maintenance()));
        List<ClusterProblem> entries = new ArrayList<>();
        absent.ifPresent(nodes -> nodes.entries(
                        () -> lossAdvice(availability.get().facts().ring(), views))
                .forEach(entries::add));
        SameCauses.ofNodes(reported).stream()
                .filter(shared ->
                        absent.filter(nodes -> nodes.explains(shared.problem())).isEmpty())
                .forEach(shared -> entries.add(ReportedEntry.of(
                        shared,
                        availability,
                        node.self(),
                        shared.nodes().equals(List.of(node.self())) && own.isNew(shared.problem()))));
        boolean lacksQuorums = availability.filter(Availability::failsCalls).isPresent();
        return entries.stream()
                .filter(entry -> !isExplained(entry, entries, lacksQuorums))
                .sorted(WORST_FIRST)
                .toList();
    }

    /** For keyspaces by name, the part of the keys, 0 to 1, whose default reads or writes fail. */
    public Map<String, Double> failing() {
        List<MemberView> views = annulus.members();
        return availability(views, othersReports(views), sample())
                .map(Availability::failing)
                .orElse(Map.of());
    }

    /** A cause explains a symptom if it breaks quorums or stops the same nodes, and raises an alarm no later. */
    private static boolean isExplained(ClusterProblem entry, List<ClusterProblem> all, boolean lacksQuorums) {
        return SYMPTOMS.contains(entry.kind())
                && all.stream()
                        .filter(cause -> cause.severity() == Severity.ERROR
                                && !cause.kind().equals(entry.kind()))
                        .filter(cause ->
                                !cause.kind().equals(ClusterProblem.CALLS) && (entry.isNew() || !cause.isNew()))
                        .anyMatch(cause -> lacksQuorums || cause.nodes().containsAll(entry.nodes()));
    }

    /** The sample measures the free space, which may block, so the loop does not take it. */
    private void tick() {
        timer = node.atNextTick(TICK_MILLIS, this::tick);
        node.failingCalls().tick();
        gossip.tick();
        if (!isSampling) {
            isSampling = true;
            node.runtime().callbacksOf(SAMPLER).execute(this::sampleForLoop);
        }
    }

    private void sampleForLoop() {
        try {
            OwnProblems.Sample sample = sample();
            // If the queue is full, the next sample takes its place.
            node.loop().tryExecute(() -> {
                if (!node.isClosed()) {
                    sampled = sample.problems();
                    own.take(sample);
                }
            });
        } finally {
            isSampling = false;
        }
    }

    private OwnProblems.Sample sample() {
        List<Problem> problems = new ArrayList<>(health.problems());
        node.failingCalls().problem().ifPresent(problems::add);
        return new OwnProblems.Sample(problems, health.refusesWrites(problems));
    }

    /** The table drops the report of a node that is down only at its next tick. */
    private List<Report> othersReports(List<MemberView> views) {
        List<Report> reports = table.all().stream()
                .filter(report -> !report.problems().isEmpty() && !report.node().equals(node.self()))
                .toList();
        Set<NodeId> down = reports.isEmpty()
                ? Set.of()
                : views.stream()
                        .filter(view -> view.status() == MemberStatus.DOWN)
                        .map(view -> view.member().node())
                        .collect(Collectors.toSet());
        return reports.stream().filter(report -> !down.contains(report.node())).toList();
    }

    private Optional<Availability> availability(
            List<MemberView> views, List<Report> others, OwnProblems.Sample sample) {
        Optional<Availability> found = annulus.ring().ring().map(ring -> {
            Set<NodeId> withoutReads = new TreeSet<>(Owners.of(ring, views).notAdmitted());
            Set<NodeId> withoutWrites = new TreeSet<>();
            Stream.concat(
                            others.stream(),
                            Stream.of(new Report(node.self(), 0, sample.refusesWrites(), sample.problems())))
                    .forEach(report -> {
                        if (report.problems().stream().anyMatch(ClientEffects::isOfReads)) {
                            withoutReads.add(report.node());
                        }
                        if (report.refusesWrites()) {
                            withoutWrites.add(report.node());
                        }
                    });
            Set<NodeId> down = AbsentNodes.downIn(ring, views);
            List<KeyspaceSettings> keyspaces = annulus.keyspaces();
            // The first question about a keyspace sends probes, which a healthy cluster does not need.
            boolean isWhole = down.isEmpty() && withoutReads.isEmpty() && withoutWrites.isEmpty();
            Map<String, Set<NodeId>> notServing = isWhole
                    ? Map.of()
                    : keyspaces.stream()
                            .map(KeyspaceSettings::name)
                            .collect(Collectors.toMap(name -> name, serving::notServing));
            Availability.Facts facts =
                    new Availability.Facts(ring, keyspaces, down, withoutReads, withoutWrites, notServing);
            return lastAvailability.filter(last -> last.facts().equals(facts)).orElseGet(() -> new Availability(facts));
        });
        lastAvailability = found;
        return found;
    }

    private String lossAdvice(Ring ring, List<MemberView> views) {
        LossAdvice advice = LossAdvice.of(ring, views);
        Map.Entry<LossAdvice, String> known = lastAdvice
                .filter(last -> last.getKey().equals(advice))
                .orElseGet(() -> Map.entry(advice, advice.text()));
        lastAdvice = Optional.of(known);
        return known.getValue();
    }
}
