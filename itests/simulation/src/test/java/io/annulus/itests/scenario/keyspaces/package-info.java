/** Definitions of keyspaces and operations on them, on whole simulated nodes. */
package io.annulus.itests.scenario.keyspaces;
