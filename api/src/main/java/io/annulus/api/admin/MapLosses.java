package io.annulus.api.admin;

/**
 * What the typed maps of one keyspace have discarded on this node since it started. Several nodes may count the same loss.
 *
 * @param siblings values of concurrent writes that a resolution such as {@code Siblings.newest()} passed over
 * @param computes concurrent writes that were discarded on keys that this node changes with {@code compute}; a lower bound
 */
public record MapLosses(String keyspace, long siblings, long computes) {}
