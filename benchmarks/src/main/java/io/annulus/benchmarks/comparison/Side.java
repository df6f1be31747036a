package io.annulus.benchmarks.comparison;

import io.annulus.benchmarks.cluster.ClusterSpec;
import io.annulus.benchmarks.cluster.Contender;
import io.annulus.benchmarks.cluster.Network;
import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.rig.options.Options;

/** One of the clusters that take turns. */
enum Side {
    /** The checkout that is measured. */
    CURRENT,
    /** The checkout that it is compared with. */
    RELEASE,
    /** Hazelcast. */
    HAZELCAST,
    /** The measured checkout on a device with an MTU of 1,500 bytes. */
    ETHERNET;

    ClusterSpec cluster(OutputDirectory output) {
        return new ClusterSpec(
                this == HAZELCAST ? Contender.HAZELCAST : Contender.ANNULUS_TASKS,
                3,
                this == ETHERNET ? Network.ETHERNET : Network.LOOPBACK,
                new OutputDirectory(output.root().resolve(Options.label(this))));
    }
}
