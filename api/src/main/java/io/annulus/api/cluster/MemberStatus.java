package io.annulus.api.cluster;

/** The status of a member according to this node's failure detector. */
public enum MemberStatus {
    /** It has replied recently. */
    UP,
    /** It has been silent for longer than usual. Requests try it last. */
    SUSPECT,
    /** It is marked down, and stand-ins accept its writes. */
    DOWN,
}
