package io.annulus.ring.state;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.ring.placement.Layout;
import io.annulus.ring.placement.Rebalance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a layout becomes by changes. Pure.
 *
 * @param layout the layout after them
 * @param changes those that made sense, in their order
 */
public record Target(Layout layout, List<RingChange> changes) {

    private static final int MAX_WEIGHT = 1000;

    public Target {
        changes = List.copyOf(changes);
    }

    /** Leaves out changes that make no sense. */
    static Target after(Layout layout, List<RingChange> changes) {
        Draft draft = new Draft(layout, layout);
        List<RingChange> applied =
                changes.stream().filter(change -> draft.apply(change).isEmpty()).toList();
        return new Target(applied.isEmpty() ? layout : draft.layout(), applied);
    }

    /**
     * What a ring becomes by changes after all that was agreed on already.
     *
     * @throws IllegalArgumentException when a change makes no sense; its message says why
     */
    public static Target strictlyAfter(RingValue ring, List<RingChange> changes) {
        Draft draft = new Draft(ring.last(), ring.layout());
        LostDirectories.refuseNewcomers(ring, changes);
        for (RingChange change : changes) {
            if (LeaveSteps.abandonsHandover(ring, change) || Precedence.readmitsLeaver(ring, changes, change)) {
                continue;
            }
            draft.apply(change).ifPresent(objection -> {
                throw new IllegalArgumentException(objection);
            });
        }
        if (changes.isEmpty()) {
            throw new IllegalArgumentException(
                    "No changes are planned. Plan a change first, for example with kv:join.");
        }
        return new Target(draft.layout(), changes);
    }

    /** Why a node cannot join a layout. It computes no placement. */
    public static Optional<String> objectionToJoin(Layout layout, RingMember node) {
        return new Draft(layout, layout).objectionTo(node);
    }

    /** The members and quorums as changes are applied to them one by one. */
    private static final class Draft {

        private final Layout before;
        private final Layout present;
        private final Map<NodeId, RingMember> members = new TreeMap<>();
        private final Map<String, KeyspaceQuorum> quorums = new TreeMap<>();
        private final Map<NodeId, NodeId> replacements = new TreeMap<>();

        Draft(Layout before, Layout present) {
            this.before = before;
            this.present = present;
            before.members().forEach(member -> members.put(member.node(), member));
            before.quorums().forEach(quorum -> quorums.put(quorum.keyspace(), quorum));
        }

        /** Applies a change, or says why it makes no sense. */
        Optional<String> apply(RingChange change) {
            if (change instanceof RingChange.Join join) {
                return objectionTo(join.member()).or(() -> put(join.member()));
            }
            if (change instanceof RingChange.Leave leave) {
                return isMember(leave.node()).or(() -> remove(leave.node()));
            }
            if (change instanceof RingChange.Remove removal) {
                return isLeaving(removal.dead())
                        ? Optional.empty()
                        : isMember(removal.dead()).or(() -> remove(removal.dead()));
            }
            if (change instanceof RingChange.Replace replace) {
                return isMember(replace.dead()).or(() -> replace(replace));
            }
            if (change instanceof RingChange.Reweigh reweigh) {
                return isMember(reweigh.node()).or(() -> reweigh(reweigh));
            }
            KeyspaceQuorum quorum = ((RingChange.Alter) change).quorum();
            quorums.put(quorum.keyspace(), quorum);
            return Optional.empty();
        }

        private Optional<String> put(RingMember member) {
            members.put(member.node(), member);
            return Optional.empty();
        }

        private Optional<String> remove(NodeId node) {
            if (isLastOwner(node)) {
                return Optional.of(node + " is the last member that owns data. Join another node first.");
            }
            members.remove(node);
            replacements.remove(node);
            return Optional.empty();
        }

        /** The same machine may come back under the same name and address, on another directory. */
        private Optional<String> replace(RingChange.Replace replace) {
            if (replace.dead().equals(replacements.get(replace.by().node()))
                    && members.get(replace.dead()).storeId() == replace.by().storeId()) {
                return Optional.of("The replacement of " + replace.dead()
                        + " is already planned or running. kv:commit starts a plan, and kv:jobs shows a job.");
            }
            RingMember dead = members.remove(replace.dead());
            Optional<String> objection = objectionTo(replace.by())
                    .or(() -> dead.storeId() == replace.by().storeId()
                            ? Optional.of(replace.by().node() + " is running on the data directory of " + dead.node()
                                    + ", so that data is not lost and needs no replacement.")
                            : Optional.empty());
            if (objection.isPresent()) {
                members.put(dead.node(), dead);
                return objection;
            }
            replacements.put(replace.by().node(), replace.dead());
            return put(replace.by());
        }

        private Optional<String> reweigh(RingChange.Reweigh change) {
            RingMember old = members.get(change.node());
            RingMember changed =
                    new RingMember(old.node(), old.endpoint(), old.storeId(), change.rack(), change.weight());
            Optional<String> objection = objectionToShape(changed);
            if (objection.isPresent()) {
                return objection;
            }
            if (changed.weight() == 0 && isLastOwner(change.node())) {
                return Optional.of(change.node() + " is the last member that owns data and cannot have weight 0.");
            }
            return put(changed);
        }

        private boolean isLastOwner(NodeId node) {
            return members.values().stream()
                    .noneMatch(member -> member.weight() > 0 && !member.node().equals(node));
        }

        private Optional<String> isMember(NodeId node) {
            if (members.containsKey(node)) {
                return Optional.empty();
            }
            return Optional.of(
                    isLeaving(node)
                            ? node + " is already leaving the ring. If it is dead or has lost its data, run kv:remove "
                                    + node + " so that the job stops waiting for it."
                            : node + " is not a member of the ring. The members are " + members.keySet() + ".");
        }

        /** Whether it is a member still, and no more when all is done. */
        private boolean isLeaving(NodeId node) {
            return !members.containsKey(node) && present.member(node).isPresent();
        }

        private Optional<String> objectionTo(RingMember joining) {
            if (members.containsKey(joining.node())) {
                return Optional.of(joining.node() + " is already a member of the ring.");
            }
            for (RingMember member : members.values()) {
                if (member.storeId() == joining.storeId()) {
                    return Optional.of(joining.node() + " is running on the data directory of " + member.node()
                            + ". Start it on an empty data directory.");
                }
            }
            return objectionToShape(joining);
        }

        private static Optional<String> objectionToShape(RingMember member) {
            if (member.weight() < 0 || member.weight() > MAX_WEIGHT) {
                return Optional.of("The weight of " + member.node() + " must be between 0 and " + MAX_WEIGHT
                        + ", but is " + member.weight() + ".");
            }
            if (member.rack().isBlank() || member.rack().length() > 63) {
                return Optional.of("The rack of " + member.node()
                        + " must have 1 to 63 characters and not be blank, but is '" + member.rack() + "'.");
            }
            return Optional.empty();
        }

        Layout layout() {
            List<RingMember> after = new ArrayList<>(members.values());
            int arcBits = Rebalance.arcBits(before.arcBits(), after);
            int[] next = Rebalance.change(arcBits, before.owners(), before.members(), after, replacements);
            return new Layout(arcBits, after, next, List.copyOf(quorums.values()));
        }
    }
}
