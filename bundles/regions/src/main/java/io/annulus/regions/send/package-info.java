/** Sends this node's records to another region, from the backlog and in full syncs. Event loop only. */
package io.annulus.regions.send;
