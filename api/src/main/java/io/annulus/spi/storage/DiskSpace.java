package io.annulus.spi.storage;

/**
 * The free space of a data directory at one moment.
 *
 * @param directory its path, for messages
 * @param freeBytes what the file system still offers
 * @param reserveBytes the free bytes below which ordinary writes are refused
 */
public record DiskSpace(String directory, long freeBytes, long reserveBytes) {
    /** For storage without a disk. */
    public static final DiskSpace UNLIMITED = new DiskSpace("memory", Long.MAX_VALUE, 0);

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
