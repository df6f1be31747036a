package io.annulus.regions.node;

import io.annulus.api.cluster.Membership;
import io.annulus.api.ring.RingService;
import io.annulus.api.runtime.Messenger;
import io.annulus.api.runtime.NodeRuntime;
import io.annulus.api.storage.Integrity;
import io.annulus.api.storage.SystemStore;
import io.annulus.regions.LinkNetwork;
import io.annulus.regions.RegionsConfig;
import io.annulus.spi.region.RegionHost;
import io.annulus.spi.version.RecordFormat;

/** The services of a {@link RegionNode}; the same for production and simulator. */
public record RegionsEnvironment(
        NodeRuntime runtime,
        Messenger messenger,
        Membership membership,
        RingService rings,
        SystemStore system,
        Integrity integrity,
        RecordFormat versioning,
        RegionHost host,
        LinkNetwork network,
        RegionsConfig config) {}
