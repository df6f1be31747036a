/** Replication between regions: the links of one node. Plain Java, owned by the event loop; docs/design/regions.md has the design. */
package io.annulus.regions;
