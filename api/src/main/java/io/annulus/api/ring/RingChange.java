package io.annulus.api.ring;

import io.annulus.api.cluster.NodeId;
import java.util.Objects;

/** One topology change that an operator requests. */
public sealed interface RingChange {

    /**
     * Adds a node as an owner.
     *
     * @param member the node's identity as it reports it, with the desired weight
     */
    record Join(RingMember member) implements RingChange {

        public Join {
            Objects.requireNonNull(member, "member");
        }

        @Override
        public String toString() {
            return member.node() + " joins";
        }
    }

    /** Decommissions a member: it streams its arcs to the others and leaves. */
    record Leave(NodeId node) implements RingChange {

        public Leave {
            Objects.requireNonNull(node, "node");
        }

        @Override
        public String toString() {
            return node + " leaves";
        }
    }

    /** Removes a permanently dead member. The others take over its arcs, stream them from each other, and stop waiting for it. */
    record Remove(NodeId dead) implements RingChange {

        public Remove {
            Objects.requireNonNull(dead, "dead");
        }

        @Override
        public String toString() {
            return dead + ", which is dead, is removed";
        }
    }

    /**
     * Gives the arcs of a permanently dead member to another node. The cluster stops waiting for the dead member.
     *
     * @param dead the member
     * @param by its replacement
     */
    record Replace(NodeId dead, RingMember by) implements RingChange {

        public Replace {
            Objects.requireNonNull(dead, "dead");
            Objects.requireNonNull(by, "by");
        }

        @Override
        public String toString() {
            return by.node() + " replaces " + dead;
        }
    }

    /**
     * Changes a member's weight or rack.
     *
     * @param node the member
     * @param weight its new weight, 0 to 1000
     * @param rack its new rack
     */
    record Reweigh(NodeId node, int weight, String rack) implements RingChange {

        public Reweigh {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(rack, "rack");
        }

        @Override
        public String toString() {
            return node + " gets weight " + weight + " in rack " + rack;
        }
    }

    /** Changes a keyspace's N, R or W. */
    record Alter(KeyspaceQuorum quorum) implements RingChange {

        public Alter {
            Objects.requireNonNull(quorum, "quorum");
        }

        @Override
        public String toString() {
            return "keyspace " + quorum.keyspace() + " gets N = " + quorum.copies() + ", R = " + quorum.reads()
                    + ", W = " + quorum.writes();
        }
    }
}
