package io.annulus.crdt;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.LimitExceededException;
import io.annulus.api.Receipt;
import io.annulus.api.type.Change;
import io.annulus.api.type.DataType;
import io.annulus.internal.ValueLimit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Applies those changes of a batch that keep the state within the largest value of its keyspace, and refuses the others. A change
 * is sized on its own field only, so a full key refuses a thousand changes as quickly as it would take them. Confined to one batch.
 */
final class Capacity {

    /** More than the lengths, dot and writer entry that one change adds beside its field and value. */
    private static final int OVERHEAD_BYTES = 64;

    private final KeyspaceSettings keyspace;
    private final Map<Integer, LimitExceededException> refused = new TreeMap<>();

    Capacity(KeyspaceSettings keyspace) {
        this.keyspace = keyspace;
    }

    /** Why changes were left out, by their index. */
    Map<Integer, LimitExceededException> refused() {
        return refused;
    }

    /** @param stateBytes at least the encoded size of the composition's state */
    void apply(Composition composition, long stateBytes, List<Change> changes) {
        // Resetting a count copies its tallies, which at most doubles the state.
        boolean resets =
                changes.stream().anyMatch(change -> change instanceof Change.Remove || change instanceof Change.Clear);
        long most =
                stateBytes + changes.stream().mapToLong(Capacity::mostGrowth).sum();
        if ((resets ? 2 * most : most) <= keyspace.maxValueBytes()) {
            composition.apply(changes);
            return;
        }
        long bytes = StateCodec.encode(composition.state).length;
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            Optional<byte[]> field = fieldOf(change);
            long growth = field.isPresent() ? composition.growthBy(change, field.get()) : 0;
            if (growth > 0 && bytes + growth > keyspace.maxValueBytes()) {
                refused.put(i, full(composition.state.type, bytes, growth));
            } else {
                composition.apply(List.of(change));
                bytes = field.isPresent() ? bytes + growth : StateCodec.encode(composition.state).length;
            }
        }
    }

    private static long mostGrowth(Change change) {
        return OVERHEAD_BYTES
                + fieldOf(change).map(field -> field.length).orElse(0)
                + (change instanceof Change.Put put ? put.value().length : 0);
    }

    /** Empty for a change of all fields. */
    private static Optional<byte[]> fieldOf(Change change) {
        if (change instanceof Change.Put put) {
            return Optional.of(put.field());
        } else if (change instanceof Change.Remove remove) {
            return Optional.of(remove.field());
        } else if (change instanceof Change.Add add) {
            return Optional.of(add.field());
        }
        return change instanceof Change.AddOnce once ? Optional.of(once.field()) : Optional.empty();
    }

    private LimitExceededException full(DataType type, long bytes, long growth) {
        return new LimitExceededException(
                "The " + type.name().toLowerCase(Locale.ROOT) + " has " + bytes + " bytes, the change would add "
                        + growth + ", and keyspace '" + keyspace.name() + "' allows " + keyspace.maxValueBytes()
                        + ". The change was not applied, and a retry will also fail."
                        + (type == DataType.COUNTER || type == DataType.FLAG
                                ? " Its state lists every writer that it has had. Move its value to a new key,"
                                : " Remove entries, spread them over more keys,")
                        + " " + ValueLimit.orRaise(keyspace),
                Receipt.none(0));
    }
}
