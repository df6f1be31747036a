package io.annulus.api.map;

import io.annulus.api.Receipt;

/**
 * The result of an operation of an {@link AsyncMap}.
 *
 * @param receipt the replicas that answered, and the guarantee that was met
 * @param <T> the result without its receipt
 */
public record Outcome<T>(T value, Receipt receipt) {}
