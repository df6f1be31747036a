/**
 * The soak's checked load. Each lane is a thread with its own keys, so a key has one sequential writer, though each call goes through
 * another node. Counters and locks are shared by all lanes. The live data does not grow.
 */
package io.annulus.itests.soak.load;
