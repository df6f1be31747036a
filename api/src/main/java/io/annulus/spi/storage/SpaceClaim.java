package io.annulus.spi.storage;

/**
 * How much of the disk reserve a write may use. Each claim stops above the next one, so that deletes cannot block a truncation. No write
 * may use the lower half of the reserve, which is left for flushes and compactions.
 */
public enum SpaceClaim {
    /** Adds data, and may not use the reserve. */
    ORDINARY(0),
    /** A client's delete: its tombstone and its consensus records. */
    DELETE(2),
    /** A removal, or a record that clients cannot multiply and that freeing space depends on, such as the marker of a truncation. */
    UPKEEP(3);

    private final int eighths;

    SpaceClaim(int eighths) {
        this.eighths = eighths;
    }

    /** The free bytes below which such a write is refused. */
    public long floorBytes(long reserveBytes) {
        return reserveBytes - reserveBytes / 8 * eighths;
    }
}
