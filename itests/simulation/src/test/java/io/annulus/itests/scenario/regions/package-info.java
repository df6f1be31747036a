/** Replication between regions, on whole simulated nodes. */
package io.annulus.itests.scenario.regions;
