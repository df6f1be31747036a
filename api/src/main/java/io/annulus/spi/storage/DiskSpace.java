package io.annulus.spi.storage;

/**
 * The free space of a data directory at one moment.
 *
 * @param directory its path, for messages
 * @param freeBytes what the file system still offers, plus what a compaction has borrowed from the reserve
 * @param reserveBytes the free bytes below which ordinary writes are refused
 */
public record DiskSpace(String directory, long freeBytes, long reserveBytes) {
    /** The directory of a node that keeps its files on the heap. */
    public static final String MEMORY = "memory";

    /** For storage without a disk. */
    public static final DiskSpace UNLIMITED = new DiskSpace(MEMORY, Long.MAX_VALUE, 0);

    /** How scarce space is. */
    public enum Pressure {
        /** At least twice the reserve is free. */
        NONE,
        /** Less than twice the reserve is free. Optional data should yield. */
        LOW,
        /** Less than the reserve is free. Ordinary writes are refused. */
        FULL,
    }

    public Pressure pressure() {
        if (freeBytes < reserveBytes) {
            return Pressure.FULL;
        }
        return freeBytes - reserveBytes < reserveBytes ? Pressure.LOW : Pressure.NONE;
    }

    /** Whether a write with this claim is accepted. */
    public boolean admits(SpaceClaim claim) {
        return freeBytes >= claim.floorBytes(reserveBytes);
    }
}
