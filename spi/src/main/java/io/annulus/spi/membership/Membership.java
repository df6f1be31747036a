package io.annulus.spi.membership;

import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Reporting;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** The known nodes and their liveness. Any thread may get the lists, which are snapshots. Call other methods on the event loop. */
@ProviderType
public interface Membership extends Reporting {

    /** This node. */
    Member self();

    /** All known members, including this node, sorted by name. */
    List<MemberView> members();

    /** One member. */
    Optional<MemberView> member(NodeId node);

    /** The status of a node. An unknown node is {@link MemberStatus#DOWN}. */
    MemberStatus statusOf(NodeId node);

    /** The few running members to which this node sends its gossip. What each node passes on to its neighbours reaches all in a few steps. */
    List<Member> neighbours();

    /** Gossips which ring this node uses. Its neighbours learn that at once, and the rest of a large cluster within minutes. */
    void announceRing(long epoch, long hash);

    /** Notes whether this node is the only member of its ring. Former members are still listed as down. */
    void noteSoleMember(boolean isSole);

    /** Gossips the end of this node's maintenance, in epoch milliseconds; 0 ends it now. */
    void announceMaintenance(long until);

    /** Gossips that this node has a new store id. */
    void announceStoreId(long storeId);

    /** The problems that an operator must fix, such as a duplicate node name; empty if there are none. Any thread may call. */
    List<String> problems();

    /**
     * Whether this node can trust its ring. After a pause so long that others marked it down, this is false until one of them has reported
     * its ring.
     */
    boolean isCurrent();

    /** Calls a listener at each change until it is cancelled. */
    Cancellable listen(MembershipListener listener);

    /** Lets a stopping node have itself marked down while it still receives messages, if this membership supports that. */
    Optional<Presence> presence();
}
