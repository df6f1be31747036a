package io.annulus.spi.consensus;

/** Converts between {@link AcceptorState}s and records. Implemented by the versioning service. Pure functions; any thread. */
public interface AcceptorRecords {
    byte[] encode(AcceptorState state);

    /** @throws io.annulus.api.version.CorruptRecordException if the record is corrupt or of another kind */
    AcceptorState decode(byte[] record);
}
