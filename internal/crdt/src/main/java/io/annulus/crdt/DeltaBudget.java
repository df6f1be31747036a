package io.annulus.crdt;

import java.util.List;

/**
 * How many deltas a large CRDT may gather as siblings before its whole state is written again. The number grows with the state, so the
 * average bytes of a change do not.
 *
 * @param baseBytes the size of the largest sibling
 * @param siblings the number of siblings
 * @param bytes the size of all siblings
 */
public record DeltaBudget(int baseBytes, int siblings, long bytes) {
    /** A smaller state is always written whole. */
    private static final int LEAST_BASE_BYTES = 4 << 10;

    private static final int BASE_BYTES_PER_DELTA = 256;
    private static final int MOST_DELTAS = 4_096;

    /** The budget of a key with these siblings. */
    public static DeltaBudget of(List<byte[]> values) {
        return new DeltaBudget(
                values.stream().mapToInt(value -> value.length).max().orElse(0),
                values.size(),
                values.stream().mapToLong(value -> value.length).sum());
    }

    /** Whether a delta is of the same format and type as every value. */
    public static boolean isAlike(List<byte[]> values, byte[] delta) {
        return delta.length >= 2
                && values.stream().allMatch(value -> value.length >= 2 && value[0] == delta[0] && value[1] == delta[1]);
    }

    /** How many of these siblings may be deltas, which do not count toward a keyspace's limit. 0 unless all are CRDTs. */
    public static int deltasAmong(List<byte[]> values) {
        return values.stream().allMatch(StateCodec::hasFormat) ? of(values).mostDeltas() : 0;
    }

    /** The most deltas between two writes of the whole state. */
    public int mostDeltas() {
        return baseBytes < LEAST_BASE_BYTES ? 0 : Math.min(MOST_DELTAS, baseBytes / BASE_BYTES_PER_DELTA);
    }

    /** Whether one more delta fits. The merged state is no larger than its siblings, so it stays within the keyspace's limit. */
    public boolean allows(int deltaBytes, int maxValueBytes) {
        return siblings <= mostDeltas()
                && mostDeltas() > 0
                && bytes + deltaBytes <= Math.min(maxValueBytes, 2L * baseBytes);
    }

    /** The budget after a delta, with the number of siblings that its coordinator reported. */
    DeltaBudget after(int deltaBytes, int reportedSiblings) {
        return new DeltaBudget(baseBytes, Math.max(siblings + 1, reportedSiblings), bytes + deltaBytes);
    }
}
