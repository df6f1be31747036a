/**
 * Times each interface that programs call against the plain {@code Keyspace} call that does the same work, on three nodes in one JVM.
 *
 * <p>Each caller is a thread with its own keys. A key always gets the same value, and deleted keys are written again before a turn ends, so
 * every read knows what it must return and any subset of the rows can run.
 */
package io.annulus.benchmarks.interfaces;
