/** Tombstone purge across regions. A region purges only up to a time at which it had everything from its senders. Event loop only. */
package io.annulus.regions.purge;
