package io.annulus.spi.time;

import io.annulus.api.ring.Ring;
import org.osgi.annotation.versioning.ProviderType;

/** Implemented by a membership that has the node's time confirmed. Event loop only. */
@ProviderType
public interface TimeVoters {

    /** The voters of this ring decide on the time from now on. */
    void confirmTimeWith(Ring ring);
}
