package io.annulus.api.type;

import io.annulus.api.Receipt;
import java.util.Objects;
import java.util.function.Function;

/**
 * The result of reading a CRDT.
 *
 * @param value the merged value
 * @param receipt the replicas that replied, and the guarantee that was met
 * @param <T> the type of the value
 */
public record Reading<T>(T value, Receipt receipt) {

    public Reading {
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(receipt, "receipt");
    }

    /** Converts the value and keeps the receipt. */
    <U> Reading<U> map(Function<? super T, ? extends U> form) {
        return new Reading<>(form.apply(value), receipt);
    }
}
