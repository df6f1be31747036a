package io.annulus.api;

import io.annulus.api.cluster.Member;
import io.annulus.api.ring.RingState;
import io.annulus.api.storage.StorageStatus;
import java.util.Objects;

/**
 * The health and load of a node.
 *
 * @param self the node
 * @param ring its ring and ring state
 * @param storage the status of its storage engine
 * @param membersUp the members that it sees as up, including itself
 * @param members the members that it knows
 * @param hints the hints that it stores
 * @param load its load
 * @param serving whether it accepts requests and can answer them; {@link Annulus#problems} says why not
 */
public record NodeStatus(
        Member self,
        RingState ring,
        StorageStatus storage,
        int membersUp,
        int members,
        HintStatus hints,
        LoadStatus load,
        boolean serving) {

    public NodeStatus {
        Objects.requireNonNull(self, "self");
        Objects.requireNonNull(ring, "ring");
        Objects.requireNonNull(storage, "storage");
        Objects.requireNonNull(hints, "hints");
        Objects.requireNonNull(load, "load");
    }
}
