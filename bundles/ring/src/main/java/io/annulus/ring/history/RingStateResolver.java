package io.annulus.ring.history;

import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.ring.history.witness.Verdict;
import io.annulus.ring.state.EmptyStart;
import io.annulus.ring.state.EvenRing;
import io.annulus.ring.state.LostDirectories;
import io.annulus.ring.state.Move;
import io.annulus.ring.state.RingValue;
import io.annulus.spi.metadata.Leavers;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives a node's ring state, with its explanation for the operator. Pure.
 *
 * @param rivals hashes of rings that conflict with this node's, whatever their epoch
 */
public record RingStateResolver(NodeSettings settings, long storeId, Set<Long> rivals) {

    /** The standing by the store id, unless the directory still waits for its witnesses. */
    public static RingState judge(
            NodeSettings settings,
            Verdict directory,
            EvenRing ring,
            List<MemberView> views,
            Set<Long> foreign,
            Set<Long> rivals) {
        RingState byId = new RingStateResolver(settings, directory.storeId(), rivals).judge(ring, views, foreign);
        Standing standing = byId.standing();
        String explanation = byId.explanation();
        if (standing == Standing.AMNESIAC) {
            explanation = (directory.staleness() + " " + explanation).strip();
        } else if (directory.waiting().isPresent() && (standing == Standing.OWNER || standing == Standing.JOINING)) {
            standing = Standing.AMNESIAC;
            explanation = directory.waiting().get();
        }
        return state(
                ring,
                standing,
                explanation + directory.trouble().map(text -> " " + text).orElse(""));
    }

    /** @param foreign hashes of rings that are known to be of other clusters */
    public RingState judge(EvenRing ring, List<MemberView> views, Set<Long> foreign) {
        Optional<Member> rival = views.stream()
                .filter(view -> view.status() != MemberStatus.DOWN)
                .map(MemberView::member)
                .filter(member -> !member.node().equals(settings.node()))
                .filter(member -> member.ringEpoch() == ring.epoch() && member.ringHash() != ring.hash()
                        || rivals.contains(member.ringHash()))
                .filter(member -> member.ringHash() != RingFence.DISCARDED_HASH && !foreign.contains(member.ringHash()))
                .filter(member -> !LostDirectories.include(ring.value(), member.storeId()))
                .findFirst();
        if (rival.isPresent()) {
            return state(ring, Standing.CONFLICT, conflict(ring, rival.get()));
        }
        RingValue value = ring.value();
        Optional<RingMember> named = value.layout().member(settings.node());
        Optional<RingMember> own = named.filter(this::isThisDirectory);
        Optional<RingMember> next = value.move().flatMap(move -> move.target().member(settings.node()));
        if (named.isPresent()
                && Stream.concat(named.stream(), next.stream()).allMatch(member -> member.weight() == 0)) {
            // Nothing relies on the directory of such a node.
            return state(ring, Standing.CLIENT, "This node has weight 0 in " + ring + " and owns no data.");
        }
        if (own.isEmpty()
                && next.filter(this::isThisDirectory).isEmpty()
                && named.or(() -> next).isPresent()) {
            return state(
                    ring, Standing.AMNESIAC, amnesiac(ring, named.or(() -> next).get()));
        }
        boolean switched = value.move().filter(Move::isSwitched).isPresent();
        if (switched && next.isPresent() && next.filter(this::isThisDirectory).isEmpty()) {
            // The former directory was put back, after another one took its place and was written to.
            return state(ring, Standing.AMNESIAC, amnesiac(ring, next.get()));
        }
        boolean owns = own.filter(member -> member.weight() > 0).isPresent();
        boolean willOwn = next.filter(member -> member.weight() > 0).isPresent();
        if (willOwn && !owns && !switched) {
            return state(ring, Standing.JOINING, "This node is streaming the arcs that it will own in " + ring + ".");
        }
        if (owns || willOwn) {
            String leaving = value.move().isPresent() && !willOwn
                    ? " It is leaving the ring; keep it running until the job finishes."
                    : "";
            return state(
                    ring,
                    Standing.OWNER,
                    "This node owns its share of " + ring + "." + leaving
                            + EmptyStart.notice(ring.agreed())
                                    .map(text -> " " + text)
                                    .orElse("")
                            + differences(own.or(() -> next).get()));
        }
        return state(
                ring,
                Standing.CLIENT,
                "This node is not a member of " + ring + "." + handover(ring) + sameEndpoint(ring));
    }

    private String handover(EvenRing ring) {
        return new Leavers(ring.agreed()).include(settings.node())
                ? " It is handing over its data; keep it running until the job finishes."
                : "";
    }

    private boolean isThisDirectory(RingMember member) {
        return member.storeId() == storeId;
    }

    private static RingState state(EvenRing ring, Standing standing, String explanation) {
        return new RingState(Optional.of(ring), standing, explanation);
    }

    private String conflict(EvenRing ring, Member rival) {
        return "Node " + rival.node() + " at " + rival.endpoint() + " uses ring " + rival.ringEpoch() + "/"
                + Long.toHexString(rival.ringHash()) + ", but this node (" + settings.node() + ") uses " + ring
                + ". Two different clusters are in contact. Correct the seeds to separate them, or stop the"
                + " nodes of one cluster and start them on empty data directories.";
    }

    private String amnesiac(EvenRing ring, RingMember own) {
        return "This node runs on data directory " + Long.toHexString(storeId) + ", but " + ring
                + " records data directory " + Long.toHexString(own.storeId())
                + " for it, so writes that it acknowledged earlier are missing here. Restore the previous"
                + " directory, or readmit the node with 'kv:replace --commit " + own.node() + " " + own.node()
                + "'. Until then it accepts writes but does not count toward read quorums. It is readmitted"
                + " automatically after readmit.seconds, unless it is leaving or other nodes have also lost their data. If this"
                + " is a copy of the previous directory and no newer state of it exists, stop the node, create"
                + " the empty file 'latest' in the directory, and start the node.";
    }

    private String sameEndpoint(EvenRing ring) {
        return ring.members().stream()
                .filter(member -> member.endpoint().equals(settings.endpoint()))
                .findFirst()
                .map(member -> " The ring lists " + member.node() + " at this node's address " + settings.endpoint()
                        + ". Was the node renamed?")
                .orElse("");
    }

    private String differences(RingMember own) {
        String text = "";
        if (!own.endpoint().equals(settings.endpoint())) {
            text += " It has moved from " + own.endpoint() + " to " + settings.endpoint()
                    + "; the ring records the new address when no job is running.";
        }
        if (own.weight() != settings.weight() || !own.rack().equals(settings.rack())) {
            text += " Its configured weight " + settings.weight() + " and rack " + settings.rack()
                    + " differ from weight " + own.weight() + " and rack " + own.rack()
                    + " in the ring. The values in the ring apply.";
        }
        return text;
    }
}
