package io.annulus.spi.ring;

import io.annulus.api.ring.Ring;
import org.osgi.annotation.versioning.ProviderType;

/** A membership service that needs the ring: its voters confirm the time, and its members are sought at their addresses. Owned by the event loop. */
@ProviderType
public interface RingFollower {

    void follow(Ring ring);
}
