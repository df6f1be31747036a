package io.annulus.itests.soak.check;

/** What must not keep growing, with its noise and the bounds of its known growth. docs/soak.md gives the reasons for the numbers. */
public enum Resource {
    /** The heap in use after a full collection, without the block cache, which takes up to half an hour to fill. */
    HEAP("Heap without the block cache", "MiB", 1.5, 12, 0.1),
    /** All resident pages, including mapped files. The heap is resident from the start, so it adds a constant. */
    RESIDENT("Resident memory", "MiB", 12, 64, 6.4),
    /** The threads of the process. */
    THREADS("Threads", "", 1, 8, 0),
    /** The open file descriptors. */
    DESCRIPTORS("Descriptors", "", 4, 24, 7),
    /** The data directory and Aeron's files. */
    DISK("Disk", "MiB", 16, 64, 6.4);

    public static final double MIB = 1 << 20;

    /** Until then a JVM fills its caches and pools, and compiles. */
    private static final long WARM_MILLIS = 300_000;

    private final String label;
    private final double warmNoise;
    private final double coldNoise;
    private final double perPeer;

    Resource(String name, String unit, double warmNoise, double coldNoise, double perPeer) {
        this.label = unit.isEmpty() ? name : name + " (" + unit + ")";
        this.warmNoise = warmNoise;
        this.coldNoise = coldNoise;
        this.perPeer = perPeer;
    }

    public String label() {
        return label;
    }

    double noise(long ageMillis) {
        return ageMillis < WARM_MILLIS ? coldNoise : warmNoise;
    }

    double knownGrowth(Sample from, Sample to) {
        return Math.max(0, to.peers() - from.peers()) * perPeer;
    }
}
