package io.annulus.api.type;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * A 64-bit CRDT counter. The increments of all nodes add up, and the sum wraps on overflow.
 *
 * <p>An increment that fails as <em>not applied</em> never counts. One with an unknown outcome counts at most once, so a retry may count it
 * twice. Use an {@link Increment} to retry safely.
 */
public final class Counter {

    private final TypedKey key;

    /** A view of a key. */
    public Counter(Keyspace keyspace, byte[] key) {
        this(TypedKey.of(keyspace, key, DataType.COUNTER));
    }

    private Counter(TypedKey key) {
        this.key = key;
    }

    /** Returns a view of the same counter with other options. */
    public Counter with(ReadOptions reads, WriteOptions writes) {
        return new Counter(key.with(reads, writes));
    }

    /** Adds a number, which may be negative. */
    public CompletionStage<WriteResult> increment(long delta) {
        return key.change(new Change.Add(TypedKey.ONLY, delta));
    }

    /** Adds a number idempotently: the same increment counts once, however often and on whichever node it is submitted. */
    public CompletionStage<WriteResult> increment(Increment increment) {
        return key.change(new Change.AddOnce(TypedKey.ONLY, increment));
    }

    /** Subtracts the observed increments. Concurrent increments still count. */
    public CompletionStage<WriteResult> reset() {
        return key.change(new Change.Clear());
    }

    /** The sum; 0 when there is none. */
    public CompletionStage<Long> get() {
        return read().thenApply(Reading::value);
    }

    /** The sum, with the receipt. */
    public CompletionStage<Reading<Long>> read() {
        return key.read(Counter::sum);
    }

    private static Long sum(List<Field> fields) {
        return fields.isEmpty() ? 0L : fields.get(0).count();
    }
}
