package io.annulus.api.cluster;

import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Reporting;
import io.annulus.spi.membership.Presence;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Who is there, and who is believed up. Lists are snapshots that any thread may take; the rest is for the event loop.
 */
@ProviderType
public interface Membership extends Reporting {

    /** This node. */
    Member self();

    /** All members heard of, this node included, in order of name. */
    List<MemberView> members();

    /** One member. */
    Optional<MemberView> member(NodeId node);

    /** What is believed of a node; a node never heard of is {@link MemberStatus#DOWN}. */
    MemberStatus statusOf(NodeId node);

    /** Tells others which ring this node uses: those it has to do with at once, the rest of a large cluster within a minute. */
    void announceRing(long epoch, long hash);

    /** Notes whether this node is the only member of its ring. Former members are still listed as down. */
    default void noteSoleMember(boolean isSole) {}

    /** Tells others until when this node is in maintenance, in milliseconds since 1970; 0 when it is no more. */
    void announceMaintenance(long until);

    /** Tells others that this node runs under another store id from now on. */
    default void announceStoreId(long storeId) {
        throw new UnsupportedOperationException(getClass() + " does not support changing the store id.");
    }

    /** What an operator must mend, such as a second node of this name; empty when all is well. Any thread. */
    default List<String> problems() {
        return List.of();
    }

    /**
     * Whether this node may trust its ring. It may not after a pause so long that others went on without it, until one of them
     * has said which ring it uses.
     */
    default boolean isCurrent() {
        return true;
    }

    /** Calls a listener at each change until it is cancelled. */
    Cancellable listen(MembershipListener listener);

    /** Lets a stopping node have itself marked down while it still receives messages, if this membership supports that. */
    default Optional<Presence> presence() {
        return Optional.empty();
    }
}
