package io.annulus.spi.loop;

/** What a request can wait for on its coordinator. Where two overlap, the time counts for the earlier constant. */
public enum Wait {
    /** A pause of the garbage collector. */
    COLLECTION,
    /** The event loop or the network thread was ready to run, but had no processor. */
    CORE,
    /** The request had not started, because it stood in the event loop's queue or behind other requests. */
    QUEUE,
    /** A long turn of the event loop or the network thread. */
    LOOP,
    /** A slow write or sync of the commit log, while a flush or compaction used the disk. */
    SYNC_BEHIND_FLUSH,
    /** Any other slow write or sync of the commit log. */
    SYNC,
    /** A slow read of an SSTable or value file. */
    DISK_READ,
    /** The rest: other replicas, the network, and waits that are too short to be recorded. */
    OTHER
}
