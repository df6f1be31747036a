package io.annulus.ring.topology;

import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.RingMember;
import io.annulus.ring.placement.Layout;
import io.annulus.ring.state.CopyRule;
import io.annulus.ring.state.EvenRing;
import io.annulus.ring.state.Move;
import io.annulus.ring.state.RingPeers;
import io.annulus.ring.state.RingSteps;
import io.annulus.ring.state.RingValue;
import io.annulus.spi.health.ProblemText;
import io.annulus.spi.message.MoveReply;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.RingKeyspaces;
import io.annulus.support.peer.Majority;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Judges whether a movement may enter its next phase, from what members say of themselves. Who has to copy, and who was read from, is
 * worked out once for each ring and set of keyspaces. Belongs to the event loop.
 */
final class Progress {

    /** A member that only restarts is waited for. */
    private static final long ABSENT_NANOS = 10_000_000_000L;

    private final RingPeers peers;
    private final Reports reports;

    private Optional<EvenRing> judged = Optional.empty();
    private Map<String, KeyspaceQuorum> keyspaces = Map.of();
    private Map<String, Set<NodeId>> copiers = Map.of();
    private Set<RingMember> formerOwners = Set.of();

    /** Since when the judged ring has waited for each former owner that is down. */
    private final Map<RingMember, Long> downSinceNanos = new HashMap<>();

    Progress(RingPeers peers, Reports reports) {
        this.peers = peers;
        this.reports = reports;
    }

    /** Members of both layouts that have, or are to have, data, and were not declared dead; each once, also where its weight changes. */
    static List<RingMember> concerned(RingValue ring) {
        Set<Long> dead = ring.dead();
        Map<Long, RingMember> members = new LinkedHashMap<>();
        for (RingMember member : ring.ofBothLayouts().toList()) {
            if (member.weight() > 0 && !dead.contains(member.storeId())) {
                members.putIfAbsent(member.storeId(), member);
            }
        }
        return List.copyOf(members.values());
    }

    /**
     * What the next phase waits for, as a sentence; empty when it may begin.
     *
     * @param ring a ring with a movement
     */
    Optional<String> obstacle(EvenRing ring, long nowNanos) {
        Move move = ring.value().move().orElseThrow();
        if (move.paused()) {
            return Optional.of("streaming is paused");
        }
        List<RingMember> members = concerned(ring.value());
        Map<RingMember, MoveReply> replies = reports.ofAll(members, move.id(), nowNanos);
        List<NodeId> awaited = members.stream()
                .filter(member -> !replies.containsKey(member) && peers.isPresent(member))
                .map(RingMember::node)
                .toList();
        if (!awaited.isEmpty() || replies.isEmpty()) {
            return Optional.of("waiting for a progress report from " + (awaited.isEmpty() ? "any member" : awaited));
        }
        if (!Majority.isReached(replies.size(), members.size())) {
            return Optional.of("waiting for a majority of the members to be up, so that all keyspaces are known");
        }
        try {
            workOut(ring, Reports.keyspaces(replies, ring));
        } catch (IllegalStateException unlikeConfigurations) {
            return Optional.of(unlikeConfigurations.getMessage());
        }
        if (waitsForTheDead(ring)) {
            return Optional.of("a new owner was declared dead, so a new job is about to make these changes without it");
        }
        return move.isSwitched() ? readersOfOldOwners(ring, move, replies, nowNanos) : lackingCopies(ring, replies);
    }

    /** Whether somebody who was declared dead is to copy something, as far as {@link #obstacle} has worked that out. */
    boolean waitsForTheDead(EvenRing ring) {
        Move move = ring.value().move().orElseThrow();
        return !move.isSwitched()
                && judged.filter(ring::equals).isPresent()
                && copiers.values().stream()
                        .flatMap(Set::stream)
                        .flatMap(node -> move.target().member(node).stream())
                        .anyMatch(ring::isDead);
    }

    private void workOut(EvenRing ring, Map<String, KeyspaceQuorum> named) {
        if (judged.filter(ring::equals).isPresent() && keyspaces.equals(named)) {
            return;
        }
        CopyRule rule = ring.copyRule();
        Map<String, Set<NodeId>> copying = new TreeMap<>();
        Set<RingMember> former = new LinkedHashSet<>();
        for (KeyspaceQuorum quorum : named.values()) {
            copying.put(quorum.keyspace(), rule.copiers(quorum));
            former.addAll(rule.formerOwners(quorum));
        }
        judged = Optional.of(ring);
        keyspaces = named;
        copiers = copying;
        formerOwners = former;
        downSinceNanos.clear();
    }

    /** A member that is down keeps it from going on, unless it has nothing to copy. */
    private Optional<String> lackingCopies(EvenRing ring, Map<RingMember, MoveReply> replies) {
        Layout layout = ring.value().layout();
        Map<NodeId, Set<KeyspaceQuorum>> complete = new HashMap<>();
        replies.forEach((member, reply) -> complete.put(
                member.node(), reply.complete().stream().map(layout::quorumOf).collect(Collectors.toSet())));
        // One clause for each node and state, however many keyspaces it concerns.
        Map<Lack, List<String>> lacking = new LinkedHashMap<>();
        copiers.forEach((keyspace, nodes) -> {
            for (NodeId node : nodes) {
                Optional<MoveReply> reply = replies.entrySet().stream()
                        .filter(entry -> entry.getKey().node().equals(node))
                        .map(Map.Entry::getValue)
                        .findFirst();
                if (reply.isEmpty() || !complete.get(node).contains(keyspaces.get(keyspace))) {
                    lacking.computeIfAbsent(lackOf(ring, node, keyspace, reply), any -> new ArrayList<>())
                            .add("'" + keyspace + "'");
                }
            }
        });
        return Optional.of(lacking.entrySet().stream()
                        .map(lack -> lack.getKey().before()
                                + ProblemText.names(lack.getValue())
                                + lack.getKey().after())
                        .collect(Collectors.joining(", ")))
                .filter(text -> !text.isEmpty());
    }

    /** The words around the names of keyspaces. */
    private record Lack(String before, String after) {}

    private static Lack lackOf(EvenRing ring, NodeId node, String keyspace, Optional<MoveReply> reply) {
        if (reply.isEmpty()) {
            return new Lack(
                    node + " must stream ",
                    " but is down or has lost its data directory; start it, or cancel the job"
                            + " (if its data is permanently lost, run kv:replace or kv:remove instead)");
        }
        return names(reply.get().lacking(), keyspace) || names(reply.get().complete(), keyspace)
                ? new Lack(node + " is streaming ", problem(reply.get()))
                : new Lack(node + " does not serve ", "; " + advice(ring, keyspace));
    }

    private static String advice(EvenRing ring, String keyspace) {
        return RingKeyspaces.rulesOut(ring, keyspace)
                ? "a member has its records, but the ring does not define it; run kv:keyspace-create, or kv:keyspace-drop if they are no longer needed"
                : "run kv:doctor on that node";
    }

    private static String problem(MoveReply reply) {
        return reply.problem().isEmpty() ? "" : " (" + reply.problem() + ")";
    }

    private static boolean names(Collection<KeyspaceQuorum> quorums, String keyspace) {
        return quorums.stream().anyMatch(quorum -> quorum.keyspace().equals(keyspace));
    }

    /** A member on another directory than the ring knows answers no read that counts. */
    private Optional<String> readersOfOldOwners(
            EvenRing ring, Move move, Map<RingMember, MoveReply> replies, long nowNanos) {
        Set<Long> upToDate = new TreeSet<>();
        replies.forEach((member, reply) -> {
            if (reply.ringEpoch() >= move.switchedAt()) {
                upToDate.add(member.storeId());
            }
        });
        List<NodeId> behind = new ArrayList<>();
        List<NodeId> down = new ArrayList<>();
        for (RingMember owner : formerOwners) {
            Optional<Member> known = peers.membership().member(owner.node()).map(MemberView::member);
            boolean passed = upToDate.contains(owner.storeId())
                    || known.filter(member ->
                                    member.storeId() != owner.storeId() || member.ringEpoch() >= move.switchedAt())
                            .isPresent();
            if (!passed && !ring.isDead(owner)) {
                behind.add(owner.node());
                if (!peers.isPresent(owner)) {
                    down.add(owner.node());
                    downSinceNanos.putIfAbsent(owner, nowNanos);
                }
            }
        }
        downSinceNanos.keySet().removeIf(owner -> !down.contains(owner.node()));
        boolean areAbsent = behind.equals(down)
                && downSinceNanos.values().stream().allMatch(since -> nowNanos - since >= ABSENT_NANOS);
        if (behind.isEmpty() || areAbsent && maySettleWithout(downSinceNanos.keySet(), ring, move)) {
            return Optional.empty();
        }
        String mend = down.isEmpty() ? "" : "; start " + down + ", or replace any node that is permanently lost";
        return Optional.of("the new owners serve requests; writes also go to the old owners until the new ring has"
                + " reached " + behind + mend);
    }

    /** See "Absent former owners" in docs/design/ring.md. */
    private boolean maySettleWithout(Set<RingMember> absent, EvenRing ring, Move move) {
        // The directory of an owner that runs on another one may be put back.
        Set<RingMember> unaware = new HashSet<>(absent);
        formerOwners.stream()
                .filter(owner -> !ring.isDead(owner) && !peers.isPresent(owner))
                .forEach(unaware::add);
        return absent.stream()
                        .allMatch(owner -> move.target().member(owner.node()).isPresent())
                && peers.hasMajorityOf(RingSteps.settled(ring.value()).voters().electors())
                && keyspaces.values().stream()
                        .noneMatch(quorum -> Definitions.mayHaveVersionBound(ring, quorum.keyspace())
                                ? !Collections.disjoint(absent, ring.copyRule().formerOwners(quorum))
                                : ring.copyRule().canAnswerAlone(unaware, quorum));
    }
}
