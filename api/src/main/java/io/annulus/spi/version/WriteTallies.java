package io.annulus.spi.version;

import io.annulus.api.version.Dot;

/** Counts the writes in a causal record that are not known to be on every owner. Implemented by the versioning service. Pure functions; any thread. */
public interface WriteTallies {
    /** The number of such writes. */
    int unsettled(byte[] record);

    /** The record with one more such write, by the node that has just issued the dot. */
    byte[] counted(byte[] record, Dot fresh);

    /** The record with none. Every owner must hold the record first. */
    byte[] settled(byte[] record);
}
