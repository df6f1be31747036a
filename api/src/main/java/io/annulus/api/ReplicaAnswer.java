package io.annulus.api;

import java.util.Objects;

/**
 * One replica's reply in a {@link Receipt}.
 *
 * @param node the replica's name
 * @param role whether it owns the key
 * @param outcome what it did
 * @param durability the name of the {@link io.annulus.api.storage.Durability} of an acknowledged write; empty for reads and refusals
 * @param rack its failure domain, or empty if that is unknown
 * @param admitted whether it counts toward read quorums: it has lost no acknowledged write, and is not waiting for streamed data
 */
public record ReplicaAnswer(String node, Role role, Outcome outcome, String durability, String rack, boolean admitted) {

    /** A replica's relation to the key. */
    public enum Role {
        /** One of the key's N owners. */
        OWNER,
        /** A sloppy-quorum replica, which stores a hint for an owner that is marked down. */
        STAND_IN,
    }

    /** What a replica did. */
    public enum Outcome {
        /** It carried out the request. */
        ACKNOWLEDGED,
        /** It replied to a read, but may have lost acknowledged writes, so it does not count toward an overlap. */
        NOT_ADMITTED,
        /** It refused the request and applied nothing. */
        REFUSED,
        /** It failed, or did not answer in time; its effect is unknown. */
        UNKNOWN,
        /** It was not asked, because it is marked down or the request could not be sent. */
        NOT_ASKED,
    }

    public ReplicaAnswer {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(role, "role");
        Objects.requireNonNull(outcome, "outcome");
        Objects.requireNonNull(durability, "durability");
        Objects.requireNonNull(rack, "rack");
    }

    /** A reply without details of the rack and admission. */
    public ReplicaAnswer(String node, Role role, Outcome outcome, String durability) {
        this(node, role, outcome, durability, "", role == Role.OWNER && outcome == Outcome.ACKNOWLEDGED);
    }

    /** Whether it carried out the request, even if that does not count toward an overlap. */
    public boolean isDone() {
        return outcome == Outcome.ACKNOWLEDGED || outcome == Outcome.NOT_ADMITTED;
    }
}
