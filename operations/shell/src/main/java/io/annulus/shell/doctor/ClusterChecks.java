package io.annulus.shell.doctor;

import io.annulus.api.Annulus;
import io.annulus.api.HintStatus;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.LoadStatus;
import io.annulus.api.NodeOpinion;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.shell.Spans;
import io.annulus.shell.doctor.Check.Fault;
import io.annulus.spi.health.HealthVerdict;
import io.annulus.spi.health.LossAdvice;
import io.annulus.spi.metadata.Disposables;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.FeatureLevel;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The node among the others. */
final class ClusterChecks {

    static final List<Check> ALL = List.of(
            new Check("node", ClusterChecks::node),
            Check.ofNode("serving", ClusterChecks::serving),
            Check.ofNode("problems", ClusterChecks::problems),
            Check.ofNode("members-down", annulus -> listed(annulus, ClusterProblem.DOWN)),
            new Check("members-serving", ClusterChecks::membersServing),
            Check.ofNode("maintenance", annulus -> listed(annulus, ClusterProblem.MAINTENANCE)),
            new Check("ring-agreement", ClusterChecks::ringAgreement),
            Check.ofRing("feature-level", ClusterChecks::featureLevel),
            new Check("copies", ClusterChecks::copies),
            new Check("racks", ClusterChecks::racks),
            Check.ofRing("zones", ClusterChecks::zones),
            Check.ofNode("hints", ClusterChecks::hints),
            Check.ofNode("overload", ClusterChecks::overload));

    private static final long OLD_HINT_MILLIS = 3_600_000;

    private ClusterChecks() {}

    private static Stream<Fault> node(Patient patient) {
        return patient.annulus().isPresent()
                ? Stream.empty()
                : Fault.error(
                        Stream.concat(
                                        Stream.of("the node has not started"),
                                        patient.startup().problems().stream().map(Problem::message))
                                .collect(Collectors.joining("; ")),
                        "No keyspace is available in this Karaf instance.",
                        "Fix the cause that this or another finding names. The node's log has the details. In Karaf, scr:list shows which components are waiting.");
    }

    private static Stream<Fault> serving(Annulus annulus) {
        return Set.of(Standing.FORMING, Standing.CONFLICT, Standing.AMNESIAC)
                        .contains(annulus.ring().standing())
                ? Fault.error(
                        "the node is " + annulus.ring().standing() + ": "
                                + annulus.ring().explanation(),
                        "The node refuses operations, or its replica does not count toward read quorums.",
                        "Run kv:status to see what the node is waiting for, then follow docs/runbooks/node-lost.md.")
                : readiness(annulus);
    }

    /** Problems, failed storage and maintenance have checks of their own. */
    private static Stream<Fault> readiness(Annulus annulus) {
        if (!HealthVerdict.notLive(annulus).isEmpty()
                || annulus.maintenance().containsKey(annulus.status().self().node())) {
            return Stream.empty();
        }
        List<String> problems = annulus.problems();
        boolean isOutageListed = annulus.clusterProblems().stream()
                .anyMatch(entry -> entry.severity() == ClusterProblem.Severity.ERROR
                        && entry.kind().equals(ClusterProblem.DOWN));
        return HealthVerdict.notReady(annulus).stream()
                .filter(objection -> !problems.contains(objection))
                .filter(objection -> !(isOutageListed && objection.startsWith(HealthVerdict.TOO_FEW_REPLICAS)))
                .flatMap(objection -> Fault.warning(
                        objection,
                        "The node's readiness check fails.",
                        "Wait if the node is starting or joining. Otherwise fix the other findings."));
    }

    /** The cluster's list, apart from what another check reports. A problem of this node is an error even if no call fails. */
    private static Stream<Fault> problems(Annulus annulus) {
        NodeId self = annulus.status().self().node();
        return annulus.clusterProblems().stream()
                .filter(entry ->
                        !Set.of(ClusterProblem.DOWN, ClusterProblem.MAINTENANCE).contains(entry.kind()))
                .filter(entry -> !(entry.nodes().equals(List.of(self)) && hasOwnCheck(entry, annulus)))
                .flatMap(entry -> fault(entry, entry.nodes().contains(self)));
    }

    private static boolean hasOwnCheck(ClusterProblem entry, Annulus annulus) {
        return entry.kind().equals(Problem.STANDING)
                || entry.kind().equals(Problem.CORRUPTION)
                || entry.kind().equals(Problem.STORAGE)
                        && HealthVerdict.fenced(annulus.status().storage()).isPresent();
    }

    private static Stream<Fault> listed(Annulus annulus, String kind) {
        return annulus.clusterProblems().stream()
                .filter(entry -> entry.kind().equals(kind))
                .flatMap(entry -> fault(entry, false));
    }

    private static Stream<Fault> fault(ClusterProblem entry, boolean isOwn) {
        Finding.Severity severity = switch (entry.severity()) {
            case ERROR -> Finding.Severity.ERROR;
            case WARNING -> isOwn ? Finding.Severity.ERROR : Finding.Severity.WARNING;
            case NOTE -> Finding.Severity.NOTE;
        };
        return Stream.of(new Fault(severity, entry.cause(), entry.effect(), entry.advice()));
    }

    /** Asks the nodes directly, because a report takes seconds to be listed, and none is sent below feature level 5. */
    private static Stream<Fault> membersServing(Patient patient) {
        return patient.annulus().stream().flatMap(annulus -> {
            Set<NodeId> covered = annulus.clusterProblems().stream()
                    .filter(entry -> entry.severity() == ClusterProblem.Severity.ERROR
                            || entry.kind().equals(Problem.STANDING))
                    .flatMap(entry -> entry.nodes().stream())
                    .collect(Collectors.toCollection(HashSet::new));
            covered.add(annulus.status().self().node());
            return patient.others().opinions().entrySet().stream()
                    .filter(other -> !covered.contains(other.getKey()))
                    .flatMap(other -> memberServing(annulus, other.getKey(), other.getValue()));
        });
    }

    private static Stream<Fault> memberServing(Annulus annulus, NodeId node, NodeOpinion opinion) {
        boolean isAmnesiac = opinion.standing() == Standing.AMNESIAC;
        return isAmnesiac || !opinion.serving() && isExpected(annulus, node)
                ? Fault.warning(
                        node + " is up, but " + (isAmnesiac ? "amnesiac" : "not serving"),
                        "Its replicas may not count toward quorums, so stopping another node can make keys unavailable.",
                        "Run kv:doctor on " + node + ".")
                : Stream.empty();
    }

    private static String lossAdvice(Annulus annulus) {
        return annulus.ring()
                .ring()
                .map(ring -> LossAdvice.of(ring, annulus.members()).text())
                .orElse("");
    }

    /** Who only served clients, or has lost its place in the ring, may be gone for ever; who is in maintenance will be back. */
    private static boolean isExpected(Annulus annulus, NodeId node) {
        return !annulus.maintenance().containsKey(node)
                && annulus.ring().ring().stream()
                        .flatMap(ring -> ring.members().stream())
                        .anyMatch(member -> member.node().equals(node));
    }

    private static Stream<Fault> ringAgreement(Patient patient) {
        return patient.annulus().stream().flatMap(annulus -> {
            long epoch = annulus.ring().ring().map(Ring::epoch).orElse(0L);
            List<String> behind = patient.others().opinions().entrySet().stream()
                    .filter(entry -> entry.getValue().ringEpoch() != epoch)
                    .map(entry ->
                            entry.getKey() + " uses epoch " + entry.getValue().ringEpoch())
                    .toList();
            return behind.isEmpty()
                    ? Stream.empty()
                    : Fault.warning(
                            "this node uses ring epoch " + epoch + "; " + String.join(", ", behind),
                            "Operations are retried until all nodes use the same ring epoch.",
                            "This normally resolves within seconds. If it does not, check the network between these nodes with kv:net.");
        });
    }

    private static Stream<Fault> featureLevel(Ring ring) {
        return ring.featureLevel() >= FeatureLevel.highest()
                ? Stream.empty()
                : Fault.warning(
                        "the cluster is at feature level " + ring.featureLevel() + ", and this node supports level "
                                + FeatureLevel.highest(),
                        "Below level 5, concurrent updates of a key are not exact. An overwrite or delete during an outage may not win"
                                + " over the earlier value, which then returns.",
                        "Upgrade every node, then run kv:upgrade --commit. With linked regions, first read docs/runbooks/upgrade.md.");
    }

    private static Stream<Fault> copies(Patient patient) {
        return keyspaces(patient, (keyspace, ring) -> {
            long owners = owners(ring).count();
            return keyspace.copies() <= owners
                    ? Stream.empty()
                    : Fault.note(
                            "keyspace " + keyspace.name() + " has replication factor " + keyspace.copies()
                                    + ", but only " + owners + (owners == 1 ? " node owns" : " nodes own") + " data",
                            "Keys have fewer replicas than configured, and quorums are calculated from the smaller number.",
                            new Disposables(AgreedValues.of(ring)).all().isEmpty()
                                    ? "Add nodes, and run kv:join on each of them."
                                    : "Start more instances. Disposable nodes join by themselves.");
        });
    }

    private static Stream<Fault> racks(Patient patient) {
        return keyspaces(patient, (keyspace, ring) -> {
            long owners = owners(ring).count();
            long racks = owners(ring).map(RingMember::rack).distinct().count();
            return Math.min(owners, keyspace.copies()) <= racks
                    ? Stream.empty()
                    : Fault.note(
                            "keyspace " + keyspace.name() + " has replication factor " + keyspace.copies()
                                    + ", but the ring has only " + racks + (racks == 1 ? " rack" : " racks"),
                            "If a rack fails, some keys lose more than one replica.",
                            "If the nodes are in different racks, set "
                                    + patient.node().place("rack") + ".");
        });
    }

    /** One of two zones holds at least half of each key's replicas, whatever N is. Two owners need a third node first. */
    private static Stream<Fault> zones(Ring ring) {
        List<String> zones =
                owners(ring).map(RingMember::zone).distinct().sorted().toList();
        return zones.size() != 2 || owners(ring).count() == 2
                ? Stream.empty()
                : Fault.warning(
                        "the ring has only two zones, " + String.join(" and ", zones),
                        "While one is down, keys with half or more of their replicas in it have no quorum reads, updates, CRDT changes or consensus."
                                + " Their puts fill the hints of stand-ins, and the voters may have no majority.",
                        "Join nodes in a third zone, or run the two zones as linked regions (docs/runbooks/zone-lost.md).");
    }

    private static Stream<Fault> hints(Annulus annulus) {
        return annulus.hints().entrySet().stream()
                .filter(entry -> !annulus.maintenance().containsKey(entry.getKey()))
                // The age is unknown after a restart. The node reports such hints itself if they do not drain.
                .filter(entry -> entry.getValue().oldestMillis() != Long.MAX_VALUE)
                .filter(entry -> entry.getValue().oldestMillis() > OLD_HINT_MILLIS)
                .flatMap(entry -> {
                    HintStatus kept = entry.getValue();
                    return Fault.warning(
                            "this node holds " + Spans.size(kept.bytes()) + " of hints for " + entry.getKey()
                                    + ", and the oldest is more than an hour old",
                            "Writes beyond max.optional.hint.bytes or max.hint.hours are left to the journal, and at max.hint.bytes stand-ins refuse writes.",
                            "Start that node. " + lossAdvice(annulus));
                });
    }

    private static Stream<Fault> overload(Annulus annulus) {
        LoadStatus load = annulus.status().load();
        return load.refused() <= 0
                ? Stream.empty()
                : Fault.note(
                        load.refused()
                                + " operations have been rejected because of overload; the current limit is "
                                + load.limit() + " in flight",
                        "The node received more requests than it could handle. The count includes those of imports and restores, which try again.",
                        "If clients see these errors, spread them across the nodes, or add nodes. Use kv:net and the disk-sync check to find the bottleneck.");
    }

    private static Stream<Fault> keyspaces(Patient patient, BiFunction<KeyspaceSettings, Ring, Stream<Fault>> look) {
        return patient.annulus().stream()
                .flatMap(annulus -> annulus.ring().ring().stream()
                        .flatMap(ring -> annulus.keyspaces().stream().flatMap(keyspace -> look.apply(keyspace, ring))));
    }

    private static Stream<RingMember> owners(Ring ring) {
        return ring.members().stream().filter(member -> member.weight() > 0);
    }
}
