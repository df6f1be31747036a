/**
 * Tests code that uses the store. A JUnit extension supplies a {@link io.annulus.api.Keyspace} on in-memory nodes, and a
 * {@link io.annulus.testkit.TestCluster} that injects faults. The nodes run the production code on the virtual time of
 * {@link io.annulus.simulator}, so a timeout of five seconds passes almost instantly, and the same seed gives the same run.
 *
 * <p>All public types are thread-safe. One lock guards the simulation, and callbacks run outside it. Time advances while a thread waits for
 * one of the store's stages, or calls {@link io.annulus.testkit.TestCluster#advance}.
 */
package io.annulus.testkit;
