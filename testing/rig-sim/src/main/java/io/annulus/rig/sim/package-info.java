/**
 * Rings of whole nodes on virtual time, for tests that act as operator and client. Start with {@link io.annulus.rig.sim.SimulatedRing#of}.
 *
 * <p>Everything runs on the caller's thread, and time passes only while a method waits. A module that uses this package declares {@code annulus-testkit}.
 */
package io.annulus.rig.sim;
