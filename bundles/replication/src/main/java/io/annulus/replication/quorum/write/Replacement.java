package io.annulus.replication.quorum.write;

/**
 * What a causal write replaces.
 *
 * @param seen the context that the client had seen; empty for a blind put, and for an overwrite that has not read
 * @param turnMillis how long an update that is refused needs to read and compute again; otherwise 0
 * @param hasRead whether the caller of an overwrite has read a majority within its call
 */
public record Replacement(WriteIntent intent, byte[] seen, int turnMillis, boolean hasRead) {
    public static final Replacement OVERWRITE = new Replacement(WriteIntent.PLAIN, new byte[0]);

    public Replacement(WriteIntent intent, byte[] seen, int turnMillis) {
        this(intent, seen, turnMillis, false);
    }

    public static Replacement afterRead(byte[] seen) {
        return new Replacement(WriteIntent.PLAIN, seen, 0, true);
    }

    public Replacement(WriteIntent intent, byte[] seen) {
        this(intent, seen, 0);
    }
}
