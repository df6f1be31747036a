package io.annulus.crdt;

import io.annulus.api.ring.Token;
import io.annulus.api.type.DataType;
import java.util.List;
import java.util.Optional;

/** Finds the CRDT states that cannot be joined exactly, because an earlier release has removed writers from one of them. Pure. */
public final class FoldConflicts {
    private FoldConflicts() {}

    /** False if these siblings join exactly with any others, as all do that the earlier release has not written to. */
    public static boolean arePossible(byte[] key, List<byte[]> siblings) {
        return stateOf(key, siblings)
                .filter(state -> state.counts.values().stream().anyMatch(new OldFolds(Token.of(key))::mayConflict))
                .isPresent();
    }

    /** Whether the join of two lists of siblings of a key may miscount. */
    public static boolean exist(byte[] key, List<byte[]> siblings, List<byte[]> others) {
        Optional<TypedState> one = stateOf(key, siblings);
        Optional<TypedState> other = stateOf(key, others);
        OldFolds folds = new OldFolds(Token.of(key));
        return one.isPresent()
                && other.isPresent()
                && one.get().counts.entrySet().stream()
                        .anyMatch(count ->
                                !folds.joinExactly(count.getValue(), other.get().countOf(count.getKey())));
    }

    /** Empty unless all siblings are counters, or all are maps. */
    private static Optional<TypedState> stateOf(byte[] key, List<byte[]> siblings) {
        if (siblings.isEmpty() || !StateCodec.hasFormat(siblings.get(0))) {
            return Optional.empty();
        }
        try {
            DataType type = siblings.get(0)[1] == DataType.MAP.ordinal() ? DataType.MAP : DataType.COUNTER;
            return Optional.of(TypedState.of(key, type, siblings));
        } catch (IllegalArgumentException hasNoCounts) {
            return Optional.empty();
        }
    }
}
