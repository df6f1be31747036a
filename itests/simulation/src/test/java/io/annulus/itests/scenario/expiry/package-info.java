/** Keyspaces with a greatest TTL, and the cost of expired keys in the others. */
package io.annulus.itests.scenario.expiry;
