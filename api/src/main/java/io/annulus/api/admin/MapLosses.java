package io.annulus.api.admin;

/**
 * What the typed maps of one keyspace have discarded on this node since it started. Several nodes may count the same loss.
 *
 * @param siblings values in conflict that a read left out, by a resolution such as {@code Siblings.newest()}
 * @param computes values in conflict that a {@code compute} replaced without merging them
 */
public record MapLosses(String keyspace, long siblings, long computes) {}
