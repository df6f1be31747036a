package io.annulus.spi.ring;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.ring.Ring;
import io.annulus.spi.membership.Membership;
import java.util.List;
import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/** A membership service that needs the ring: its voters confirm the time, and its members are sought at their addresses. Owned by the event loop. */
@ProviderType
public interface RingFollower {

    void follow(Ring ring);

    /**
     * Looks the seeds up again, for a node whose seeds list all instances, itself included.
     *
     * @return the addresses of the last answers; none while a name is unknown
     */
    List<Endpoint> listInstances();

    /** As {@link #listInstances}, but an unknown name lists no instance, and hides no other. */
    List<Endpoint> listKnownInstances();

    /** Replaces the addresses that may be those of another cluster, of which this one is a clone. */
    void distrust(Set<Endpoint> addresses);

    /** Whether an address is distrusted and the seeds have not led to it. Nothing may be sent there. */
    boolean isBarred(Endpoint address);

    /** {@link #isBarred} for any membership service. */
    static boolean bars(Membership membership, Endpoint address) {
        return membership instanceof RingFollower follower && follower.isBarred(address);
    }
}
