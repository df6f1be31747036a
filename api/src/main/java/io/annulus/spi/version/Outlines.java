package io.annulus.spi.version;

/** Records without their values. Implemented by the versioning service. Pure functions; any thread. */
public interface Outlines {
    /** The record with every value empty. Outlines join with each other as their records do, and must never be stored. */
    byte[] outline(byte[] record);

    /** The context that a client would get for a causal record. */
    byte[] contextOf(byte[] record);
}
