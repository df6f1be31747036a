package io.annulus.api;

import java.time.Duration;

/**
 * A lease as its key stores it. A holder that has died is listed until another one takes over.
 *
 * @param version rises with each renewal
 */
public record LeaseHolder(String name, String holder, long token, Duration duration, long version) {}
