/** Linearizable keyspaces and leases, on whole simulated nodes. */
package io.annulus.itests.scenario.consensus;
