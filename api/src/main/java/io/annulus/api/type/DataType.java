package io.annulus.api.type;

/**
 * The type of a CRDT. The first change of a key sets it, and changes and reads of another type are then refused. Stored values contain the
 * ordinal, so new constants go last.
 */
public enum DataType {
    /** A sum of increments. */
    COUNTER,
    /** A set in which an addition wins over a concurrent removal. */
    SET,
    /** Fields with values or counts. */
    MAP,
    /** A value, or several that were written concurrently. */
    REGISTER,
    /** A boolean in which enabling wins over concurrent disabling. */
    FLAG,
}
