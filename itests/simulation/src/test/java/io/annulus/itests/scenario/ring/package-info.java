/** Topology changes, restarts and upgrades, on whole simulated nodes. */
package io.annulus.itests.scenario.ring;
