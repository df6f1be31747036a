package io.annulus.replication.quorum.write;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.RingMember;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.quorum.Need;
import io.annulus.spi.message.AckDemand;
import io.annulus.spi.message.Custody;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses whom a write goes to: all owners, those of both sets while the key moves, and for each owner that is believed down the
 * next reachable stand-in. Pure.
 */
final class WritePlan {

    private WritePlan() {}

    /**
     * The targets of a write, owners first.
     *
     * @param keptForAll whether stand-ins keep it for all owners whether they are needed for W or not; else each keeps it for the one in
     *     whose place it takes it
     */
    static List<Target> of(Placement placement, AckDemand demand, boolean keptForAll, Predicate<RingMember> reachable) {
        List<RingMember> owners = placement.writers();
        List<Target> targets = new ArrayList<>(owners.size());
        boolean allUp = true;
        for (RingMember owner : owners) {
            boolean up = reachable.test(owner);
            targets.add(new Target(owner, Optional.empty(), up));
            allUp &= up;
        }
        if (demand.sloppy() && !allUp) {
            boolean forAll = keptForAll || needsStandIns(placement, demand.acks(), reachable);
            for (int i = 0; i < owners.size(); i++) {
                if (!targets.get(i).reachable()) {
                    nextStandIn(new Custody(owners.get(i).node(), forAll), placement, targets, reachable)
                            .ifPresent(targets::add);
                }
            }
            if (placement.isMoving()) {
                borrowOwners(placement.replicas().write().get(0), true, demand.acks(), targets);
                borrowOwners(placement.replicas().write().get(1), false, demand.acks(), targets);
            }
        }
        return targets;
    }

    /**
     * While a key moves, a set that is short of W takes owners of the other set as its stand-ins.
     *
     * @param needsMember whether joining nodes must not be the only ones that count, because links ask only the members for unsent writes
     */
    private static void borrowOwners(ReplicaSet set, boolean needsMember, int acks, List<Target> targets) {
        List<RingMember> counted = targets.stream()
                .filter(target -> target.reachable() && countsIn(set, target))
                .map(Target::member)
                .toList();
        Iterator<NodeId> absent =
                uncovered(targets).stream().filter(set::isOwner).iterator();
        List<RingMember> others = targets.stream()
                .filter(target -> target.reachable()
                        && !set.isOwner(target.member().node())
                        && !isAmong(counted, target.member()))
                .map(Target::member)
                .filter(member ->
                        !needsMember || !counted.isEmpty() || isAmong(set.list().standIns(), member))
                .distinct()
                .limit(Math.max(0, Acks.required(set, acks) - counted.size()))
                .toList();
        for (int i = 0; i < others.size() && absent.hasNext(); i++) {
            targets.add(new Target(others.get(i), Optional.of(new Custody(absent.next(), true)), true));
        }
    }

    /** The two sets of a moving key show a node with different weights or racks if the move changes those. */
    private static boolean isAmong(List<RingMember> members, RingMember member) {
        return members.stream().anyMatch(other -> other.node().equals(member.node()));
    }

    /** A node counts once in a set: as its owner, or else as a stand-in for one. */
    private static boolean countsIn(ReplicaSet set, Target target) {
        return set.isOwner(target.owner())
                && (target.hintFor().isEmpty() || !set.isOwner(target.member().node()));
    }

    /** Whether W cannot be reached without stand-ins. */
    private static boolean needsStandIns(Placement placement, int acks, Predicate<RingMember> reachable) {
        return placement.replicas().write().stream()
                .anyMatch(set -> set.list().owners().stream().filter(reachable).count() < Acks.required(set, acks));
    }

    /** One for whom no other owner or stand-in of this write is taken, from the list of a set that the owner is in. */
    static Optional<Target> nextStandIn(
            Custody custody, Placement placement, List<Target> targets, Predicate<RingMember> reachable) {
        for (ReplicaSet set : placement.replicas().write()) {
            if (set.isOwner(custody.owner())) {
                for (RingMember candidate : set.list().standIns()) {
                    if (reachable.test(candidate) && !isTaken(candidate, targets)) {
                        return Optional.of(new Target(candidate, Optional.of(custody), true));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isTaken(RingMember candidate, List<Target> targets) {
        return targets.stream().anyMatch(target -> target.member().node().equals(candidate.node()));
    }

    /**
     * What each set of owners must give.
     *
     * @param acks W as the caller asked for it ({@link Acks})
     * @param synced whether an acknowledgement outlives a power cut
     */
    static List<Need> needs(Placement placement, List<Target> targets, int acks, boolean synced) {
        List<ReplicaSet> sets = placement.replicas().write();
        if (sets.size() == 1) {
            return List.of(need(sets.get(0), acks, synced, Need.ALL));
        }
        List<Need> needs = new ArrayList<>(sets.size());
        for (ReplicaSet set : sets) {
            long members = 0;
            Set<NodeId> counted = new HashSet<>();
            for (int i = 0; i < targets.size(); i++) {
                Target target = targets.get(i);
                members |= countsIn(set, target) && counted.add(target.member().node()) ? 1L << i : 0;
            }
            needs.add(need(set, acks, synced, members));
        }
        return needs;
    }

    /** Where R + W exceeds N + 1, a read of fewer than R owners claims an overlap too, and the write must meet it. */
    private static Need need(ReplicaSet set, int acks, boolean synced, long members) {
        int leastRead = Math.min(set.reads(), set.copies() - set.writes() + 1);
        return new Need(Acks.required(set, acks), set.copies(), synced ? leastRead : 0, members);
    }

    /** The unreachable owners that have no stand-in. */
    static List<NodeId> uncovered(List<Target> targets) {
        List<NodeId> uncovered = new ArrayList<>();
        for (Target target : targets) {
            if (target.hintFor().isEmpty() && !target.reachable()) {
                uncovered.add(target.owner());
            }
        }
        for (Target target : targets) {
            if (target.hintFor().isPresent()) {
                uncovered.remove(target.owner());
            }
        }
        return uncovered;
    }
}
