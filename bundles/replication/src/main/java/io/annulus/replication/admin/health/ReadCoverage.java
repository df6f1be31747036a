package io.annulus.replication.admin.health;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.Problem;
import io.annulus.api.admin.Problem.Impact;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.Token;
import io.annulus.spi.health.LossAdvice;
import io.annulus.spi.health.Owners;
import io.annulus.spi.health.QuorumMargin;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds keys whose default reads fail because too few of their owners are up and admitted. Any thread.
 *
 * <p>That stops service when no key can be read even at R = 1, or when most keys of every keyspace would still fail with all nodes
 * up. Owners that are only down leave the node serving: weaker reads and sloppy writes work, and nodes can be started one by one.
 */
final class ReadCoverage {

    /** Larger rings are sampled at 2^10 arcs. */
    private static final int MAX_SAMPLE_BITS = 10;

    /** All that the verdict depends on. */
    private record Facts(
            Ring ring,
            List<KeyspaceSettings> keyspaces,
            Set<NodeId> down,
            Set<NodeId> notAdmitted,
            LossAdvice advice) {}

    private record Verdict(Facts facts, Optional<Problem> problem) {}

    /** Parts of the keys of one keyspace, 0 to 1. */
    private record Loss(String keyspace, double withoutQuorum, double withoutAdmittedQuorum, double withoutOwner) {}

    /** The last verdict, replaced by whichever thread finds other facts. */
    private volatile Optional<Verdict> last = Optional.empty();

    Optional<Problem> problem(RingState state, NodeId self, Annulus annulus) {
        Optional<Ring> ring = state.ring().filter(known -> known.owningMembers() > 0);
        if (ring.isEmpty()) {
            return Optional.empty();
        }
        Owners gossiped = Owners.of(ring.get(), annulus.members());
        Owners owners = state.standing() == RingState.Standing.AMNESIAC ? gossiped.withNotAdmitted(self) : gossiped;
        if (owners.down().isEmpty() && owners.notAdmitted().isEmpty()) {
            return Optional.empty();
        }
        Facts facts = new Facts(
                ring.get(),
                annulus.keyspaces(),
                owners.down(),
                owners.notAdmitted(),
                LossAdvice.of(ring.get(), annulus.members()));
        Verdict verdict =
                last.filter(known -> known.facts().equals(facts)).orElseGet(() -> new Verdict(facts, judge(facts)));
        last = Optional.of(verdict);
        return verdict.problem();
    }

    private static Optional<Problem> judge(Facts facts) {
        List<Loss> losses = facts.keyspaces().stream()
                .map(keyspace -> loss(facts, keyspace))
                .toList();
        boolean stops =
                losses.stream().allMatch(loss -> loss.withoutAdmittedQuorum() > 0.5 || loss.withoutOwner() == 1);
        long affected = losses.stream().filter(loss -> loss.withoutQuorum() > 0).count();
        return losses.stream()
                .filter(loss -> loss.withoutQuorum() > 0)
                .max(Comparator.comparingDouble(Loss::withoutQuorum))
                .map(worst -> new Problem(
                        Problem.READS, stops ? Impact.NOT_SERVING : Impact.DEGRADED, message(facts, worst, affected)));
    }

    private static String message(Facts facts, Loss worst, long affected) {
        return "Default reads fail for " + (int) Math.ceil(100 * worst.withoutQuorum()) + " % of the keys of keyspace "
                + worst.keyspace() + (affected > 1 ? " and in " + (affected - 1) + " more keyspaces" : "") + "."
                + (facts.down().isEmpty()
                        ? ""
                        : " Owners " + facts.down() + " are down. Start them, or fix the network. "
                                + facts.advice().text())
                + (facts.notAdmitted().isEmpty()
                        ? ""
                        : " Owners " + facts.notAdmitted()
                                + " are up but not admitted to reads. Run kv:status on them to see why and how to fix that.");
    }

    private static Loss loss(Facts facts, KeyspaceSettings keyspace) {
        int bits = Math.max(1, Math.min(MAX_SAMPLE_BITS, facts.ring().arcBits()));
        int samples = 1 << bits;
        Predicate<NodeId> isAdmitted = node -> !facts.notAdmitted().contains(node);
        Predicate<NodeId> isUsable = isAdmitted.and(node -> !facts.down().contains(node));
        double withoutQuorum = 0;
        double withoutAdmittedQuorum = 0;
        double withoutOwner = 0;
        for (long sample = 0; sample < samples; sample++) {
            Replicas replicas = facts.ring().replicas(new Token(sample << (Long.SIZE - bits), 0), keyspace);
            withoutQuorum += QuorumMargin.ofReads(replicas, keyspace, isUsable) < 0 ? 1 : 0;
            withoutAdmittedQuorum += QuorumMargin.ofReads(replicas, keyspace, isAdmitted) < 0 ? 1 : 0;
            withoutOwner += replicas.read().list().owners().stream()
                            .map(RingMember::node)
                            .noneMatch(isUsable)
                    ? 1
                    : 0;
        }
        return new Loss(
                keyspace.name(), withoutQuorum / samples, withoutAdmittedQuorum / samples, withoutOwner / samples);
    }
}
