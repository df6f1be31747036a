package io.annulus.api.bulk;

/**
 * One live value of a key.
 *
 * @param expiryMillis the wall time at which it expires, 0 for never
 */
public record StoredValue(byte[] bytes, long expiryMillis) {}
