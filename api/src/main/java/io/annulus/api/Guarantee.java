package io.annulus.api;

/** The consistency guarantee that follows from the replies to one operation, weakest first. */
public enum Guarantee {
    /** The replicas will converge. Nothing more is guaranteed. */
    EVENTUAL,
    /**
     * The write reached W nodes, some of them stand-ins (sloppy-quorum replicas). It is as durable as any other, but a quorum read may miss
     * it until hinted handoff delivers it.
     */
    SLOPPY,
    /**
     * The read sees every {@link #OVERLAP} write that completed at least {@link Receipt#ageMillis()} before the read began. For a read with
     * a bound in {@linkplain ReadOptions#versionsBehind versions}, that bound holds and the age is {@link Long#MAX_VALUE}.
     */
    BOUNDED,
    /**
     * The read sees every earlier completed write whose receipt is also OVERLAP; this is a regular register. It requires R + W &gt; N among
     * the key's admitted owners, where a read is checked against the keyspace's W and a write against its R. An unsynced keyspace never
     * claims it, because a power loss can undo acknowledged writes.
     */
    OVERLAP,
    /** A majority of the owners stored the result before it was returned, so no later atomic read returns an older one. */
    ATOMIC,
}
