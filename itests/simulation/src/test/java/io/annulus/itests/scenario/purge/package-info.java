/** Expiry, the purge of tombstones and the retirement of origins, on whole simulated nodes. */
package io.annulus.itests.scenario.purge;
