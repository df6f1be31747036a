package io.annulus.spi.message;

/** What a message asks or answers; each verb has one {@link Message} record. */
public enum Verb {
    /** Questions whether members live, and news of them. */
    GOSSIP(TrafficKind.CONTROL),
    /** A node asks another for its ring. */
    RING_REQUEST(TrafficKind.CONTROL),
    /** A node tells another its ring. */
    RING_REPLY(TrafficKind.CONTROL),
    /** A coordinator gives a replica a record. */
    WRITE_REQUEST(TrafficKind.REQUEST),
    /** The replica says what became of it. */
    WRITE_REPLY(TrafficKind.REQUEST),
    /** A coordinator asks a replica for a record or its digest. */
    READ_REQUEST(TrafficKind.REQUEST),
    /** The replica answers. */
    READ_REPLY(TrafficKind.REQUEST),
    /** A node that owns no copy of a key asks an owner to coordinate a causal write. */
    COORDINATE_REQUEST(TrafficKind.REQUEST),
    /** The owner says how the write went. */
    COORDINATE_REPLY(TrafficKind.REQUEST),
    /** An elector is asked for its vote on the next ring. */
    RING_VOTE_REQUEST(TrafficKind.CONTROL),
    /** The elector votes. */
    RING_VOTE_REPLY(TrafficKind.CONTROL),
    /** A node is asked how far it is with a change of the ring. */
    MOVE_REQUEST(TrafficKind.CONTROL),
    /** The node says so. */
    MOVE_REPLY(TrafficKind.CONTROL),
    /** A new owner asks an old one for records of a range. */
    COPY_REQUEST(TrafficKind.BULK),
    /** The old owner sends them. */
    COPY_REPLY(TrafficKind.BULK),
    /** A node is asked how it fares and whom it believes up. */
    VIEW_REQUEST(TrafficKind.CONTROL),
    /** The node says so. */
    VIEW_REPLY(TrafficKind.CONTROL),
    /** A node offers an owner records that it has kept for it. */
    HINT_OFFER(TrafficKind.CONTROL),
    /** The owner has time for them. */
    HINT_GRANT(TrafficKind.CONTROL),
    /** A node is asked what time it is. */
    CLOCK_REQUEST(TrafficKind.CONTROL),
    /** The node says so. */
    CLOCK_REPLY(TrafficKind.CONTROL),
    /** An owner is asked never to take a version that it has not seen. */
    FENCE_REQUEST(TrafficKind.REQUEST),
    /** The owner says whether it has barred it. */
    FENCE_REPLY(TrafficKind.REQUEST),

    /** An owner is asked for sums over its records, to be compared. */
    SUMS_REQUEST(TrafficKind.BULK),

    /** The owner sends them. */
    SUMS_REPLY(TrafficKind.BULK),

    /** An owner is asked which tombstones it holds, or to forget them. */
    FORGET_REQUEST(TrafficKind.BULK),

    /** The owner says so. */
    FORGET_REPLY(TrafficKind.BULK),

    /** A node is asked what it tells of itself. */
    REPORT_REQUEST(TrafficKind.CONTROL),

    /** The node tells it. */
    REPORT_REPLY(TrafficKind.BULK),

    /** A node tries whether a message of some length arrives. */
    ECHO_REQUEST(TrafficKind.PROBE),

    /** It has arrived. */
    ECHO_REPLY(TrafficKind.PROBE),

    /** A node asks a witness what it knows of the node's data directory. */
    WITNESS_REQUEST(TrafficKind.CONTROL),

    /** The witness answers. */
    WITNESS_REPLY(TrafficKind.CONTROL),
    /** A node is asked where it may lack acknowledged writes. */
    DOUBT_REQUEST(TrafficKind.BULK),
    /** It lists the ranges. */
    DOUBT_REPLY(TrafficKind.BULK),
    /** A former owner asks an owner to copy what it lacks of a range. */
    HANDOVER_REQUEST(TrafficKind.BULK),
    /** The owner says how far it is. */
    HANDOVER_REPLY(TrafficKind.BULK),
    /** An owner offers another one its recent writes. */
    JOURNAL_OFFER(TrafficKind.BULK),
    /** The other owner says which of them it may lack. */
    JOURNAL_REPLY(TrafficKind.BULK),
    /** A node is asked whether it stores hints. */
    HINT_CHECK_REQUEST(TrafficKind.CONTROL),
    /** The node answers. */
    HINT_CHECK_REPLY(TrafficKind.CONTROL),
    /** An owner is asked for a step of consensus on a key. */
    BALLOT_REQUEST(TrafficKind.REQUEST),
    /** The owner votes. */
    BALLOT_REPLY(TrafficKind.REQUEST),
    /** An owner is asked for a record without its values, at once or when it changes. */
    OUTLINE_REQUEST(TrafficKind.REQUEST),
    /** An owner is asked for a page of an iteration. */
    SCAN_REQUEST(TrafficKind.BULK),
    /** A node sends a page of an iteration or of its change log. */
    PAGE_REPLY(TrafficKind.BULK),
    /** A member is asked something for a link to another region. */
    REGION_REQUEST(TrafficKind.BULK),
    /** The member answers. */
    REGION_REPLY(TrafficKind.BULK),
    /** A node is asked how it defines keyspaces. */
    DEFINITIONS_REQUEST(TrafficKind.CONTROL),
    /** The node answers. */
    DEFINITIONS_REPLY(TrafficKind.BULK),
    /** A node is told up to when the tombstones of each keyspace may be purged. */
    PURGED_REQUEST(TrafficKind.CONTROL),
    /** The node answers with the times that it knows. */
    PURGED_REPLY(TrafficKind.CONTROL),
    /** A node is asked for some keys of its change log, or to wait for one. */
    FEED_SLICE_REQUEST(TrafficKind.REQUEST),
    /** The node sends only a position. */
    FEED_POSITION_REPLY(TrafficKind.REQUEST),
    /** A node is asked for its state, and where its view differs from the sender's. */
    VIEW_DIFF_REQUEST(TrafficKind.CONTROL),
    /** The node answers. */
    VIEW_DIFF_REPLY(TrafficKind.CONTROL),
    /** A coordinator gives an owner several records. */
    WRITE_BATCH(TrafficKind.REQUEST),
    /** A replica replies to several writes. */
    WRITE_REPLIES(TrafficKind.REQUEST),
    /** A coordinator names writes that all their owners have synced. */
    WRITES_CONFIRMED(TrafficKind.REQUEST),
    /** A node asks a voter to add it to the ring. */
    JOIN_REQUEST(TrafficKind.CONTROL),
    /** The leading voter names what prevents the join, if anything does. */
    JOIN_REPLY(TrafficKind.CONTROL),
    /** A node is asked whether an operator has an open plan there. */
    PLAN_REQUEST(TrafficKind.CONTROL),
    /** The node answers with the number of planned changes. */
    PLAN_REPLY(TrafficKind.CONTROL),
    /** A node gives its clock and its confirmed time. */
    CONFIRMED_CLOCK_REPLY(TrafficKind.CONTROL),
    /** A disposable node without a ring asks who is at an address. */
    FOUNDING_REQUEST(TrafficKind.CONTROL),
    /** The node would let a ring be founded. */
    FOUNDING_REPLY(TrafficKind.CONTROL),
    /** A node announces that its disk is slow or hung. */
    SLOW_DISK(TrafficKind.CONTROL),
    /** An owner gets a record that may use its disk reserve. */
    RESERVE_WRITE(TrafficKind.REQUEST),
    /** An owner is asked for a step of consensus that may use its disk reserve. */
    RESERVE_BALLOT(TrafficKind.REQUEST),
    /** A replica's disk has no room for a record. */
    RESERVE_REFUSAL(TrafficKind.REQUEST),
    /** The leader of a backup or restore gives a node tasks. */
    BACKUP_ORDERS(TrafficKind.BULK),
    /** The node reports on its tasks. */
    BACKUP_REPORT(TrafficKind.BULK),
    /** An owner is asked for the hash of a range. */
    HASH_REQUEST(TrafficKind.CONTROL),
    /** The owner answers. */
    HASH_REPLY(TrafficKind.CONTROL),
    /** A node is asked for the ranges that no owner can read, or to give them up. */
    UNREADABLE_REQUEST(TrafficKind.CONTROL),
    /** An owner is asked for its vote without a large value. */
    BRIEF_BALLOT_REQUEST(TrafficKind.REQUEST),
    /** An owner is asked what it holds of the keys that are about to be written. */
    OUTLINE_QUESTIONS(TrafficKind.REQUEST),
    /** The owner answers without the values. */
    OUTLINE_ANSWERS(TrafficKind.REQUEST),
    /** A member is asked for the writes of a key that it holds for other owners. */
    HINTED_REQUEST(TrafficKind.REQUEST),
    /** The member answers. */
    HINTED_REPLY(TrafficKind.REQUEST),
    /** A node passes on, or compares, what nodes report of their problems. */
    HEALTH_GOSSIP(TrafficKind.CONTROL),
    /** An owner is asked for a page of a client's iteration. */
    CLIENT_SCAN_REQUEST(TrafficKind.BULK),
    ;

    private final TrafficKind traffic;

    Verb(TrafficKind traffic) {
        this.traffic = traffic;
    }

    /** The kind of traffic that messages of this verb belong to. */
    public TrafficKind traffic() {
        return traffic;
    }
}
