package io.annulus.ring;

import io.annulus.api.cluster.Membership;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.runtime.Messenger;
import io.annulus.api.runtime.NodeRuntime;
import io.annulus.support.peer.Peers;

/** The other nodes, as the ring reaches them. */
record RingPeers(NodeRuntime runtime, Messenger messenger, Membership membership, NodeId self) implements Peers {}
