/** What linearizable keyspaces and leases do when they lose owners or data, on whole simulated nodes. */
package io.annulus.testkit.consensus;
