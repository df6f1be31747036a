package io.annulus.replication.admin.health.cluster;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.spi.health.ProblemText;
import io.annulus.spi.health.QuorumMargin;
import io.annulus.spi.ring.RingKeyspaces;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which default calls fail while some replicas are missing. It looks at every arc, because a sample could miss the one that two missing members
 * share, and once for all keyspaces with the same quorums. Immutable.
 */
final class Availability {

    /**
     * All that the result depends on.
     *
     * @param down members that are marked down, and so get stand-ins
     * @param withoutReads members that are up, but count toward no read quorum
     * @param withoutWrites members that are up, but refuse writes
     * @param notServing by keyspace, members that are up but do not serve it
     */
    record Facts(
            Ring ring,
            List<KeyspaceSettings> keyspaces,
            Set<NodeId> down,
            Set<NodeId> withoutReads,
            Set<NodeId> withoutWrites,
            Map<String, Set<NodeId>> notServing) {}

    /**
     * @param reads the part of the keys, 0 to 1, whose reads fail, and likewise the next two
     * @param spare how many more replicas each key can lose
     */
    private record Loss(double reads, double writes, double either, long spare) {}

    private final Facts facts;
    private final Map<String, Loss> losses = new TreeMap<>();

    Availability(Facts facts) {
        this.facts = facts;
        if (facts.ring().owningMembers() == 0
                || facts.down().isEmpty()
                        && facts.withoutReads().isEmpty()
                        && facts.withoutWrites().isEmpty()) {
            return;
        }
        Map<List<Object>, Loss> byQuorums = new HashMap<>();
        for (KeyspaceSettings keyspace : facts.keyspaces()) {
            KeyspaceQuorum quorum =
                    facts.ring().alteredQuorum(keyspace.name()).orElse(RingKeyspaces.quorumOf(keyspace));
            Set<NodeId> lacking = facts.notServing().getOrDefault(keyspace.name(), Set.of());
            List<Object> key = List.of(
                    lacking,
                    keyspace.linearizable(),
                    keyspace.sloppy(),
                    quorum.copies(),
                    quorum.reads(),
                    quorum.writes());
            losses.put(
                    keyspace.name(),
                    byQuorums.computeIfAbsent(
                            key,
                            any -> lossOf(
                                    keyspace,
                                    union(facts.withoutReads(), lacking),
                                    union(facts.withoutWrites(), lacking))));
        }
    }

    Facts facts() {
        return facts;
    }

    boolean failsCalls() {
        return losses.values().stream().anyMatch(loss -> loss.either() > 0);
    }

    /** For keyspaces by name, the part of the keys, 0 to 1, whose reads or writes fail. */
    Map<String, Double> failing() {
        return losses.keySet().stream()
                .collect(Collectors.toMap(name -> name, name -> losses.get(name).either()));
    }

    /** One or two sentences for the operator. */
    String effect() {
        List<String> failing = keyspaces(loss -> loss.either() > 0);
        if (failing.isEmpty()) {
            List<String> atRisk = keyspaces(loss -> loss.spare() == 0);
            return "The quorums hold, so default calls work."
                    + (atRisk.isEmpty() ? "" : " One more failure can stop them in " + named(atRisk) + ".");
        }
        boolean ofReads = !keyspaces(loss -> loss.reads() > 0).isEmpty();
        boolean ofWrites = !keyspaces(loss -> loss.writes() > 0).isEmpty();
        DoubleSummaryStatistics parts =
                failing.stream().mapToDouble(name -> losses.get(name).either()).summaryStatistics();
        return "Default " + (ofReads && ofWrites ? "reads and writes" : ofReads ? "reads" : "writes") + " fail for "
                + (parts.getMin() < parts.getMax() ? "up to " : "") + (int) Math.ceil(100 * parts.getMax())
                + " % of the keys in " + named(failing) + ".";
    }

    private List<String> keyspaces(Predicate<Loss> condition) {
        return losses.keySet().stream()
                .filter(name -> condition.test(losses.get(name)))
                .toList();
    }

    private String named(List<String> keyspaces) {
        return keyspaces.size() > 1 && keyspaces.size() == losses.size()
                ? "every keyspace"
                : ProblemText.keyspaces(keyspaces);
    }

    private static Set<NodeId> union(Set<NodeId> some, Set<NodeId> others) {
        return Stream.concat(some.stream(), others.stream()).collect(Collectors.toSet());
    }

    private Loss lossOf(KeyspaceSettings keyspace, Set<NodeId> withoutReads, Set<NodeId> withoutWrites) {
        int bits = Math.max(1, facts.ring().finestArcBits());
        double part = 1.0 / (1L << bits);
        long writable = facts.ring().members().stream()
                .filter(member -> member.weight() > 0 && serves(member.node(), withoutWrites))
                .count();
        Loss all = new Loss(0, 0, 0, Long.MAX_VALUE);
        for (long arc = 0; arc < 1L << bits; arc++) {
            Replicas replicas = facts.ring().replicas(new Token(arc << (Long.SIZE - bits), 0), keyspace);
            long reads = QuorumMargin.ofReads(replicas, keyspace, node -> serves(node, withoutReads));
            long writes = Math.min(
                    keyspace.linearizable() ? reads : Long.MAX_VALUE,
                    QuorumMargin.ofWrites(
                            replicas, keyspace, facts.down()::contains, withoutWrites::contains, writable));
            long spare = Math.min(reads, writes);
            all = new Loss(
                    all.reads() + (reads < 0 ? part : 0),
                    all.writes() + (writes < 0 ? part : 0),
                    all.either() + (spare < 0 ? part : 0),
                    Math.min(all.spare(), spare));
        }
        return all;
    }

    private boolean serves(NodeId node, Set<NodeId> refusing) {
        return !facts.down().contains(node) && !refusing.contains(node);
    }
}
