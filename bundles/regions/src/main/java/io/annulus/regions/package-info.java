/** Replication between regions: the settings, and the seam to the network. docs/design/regions.md has the design and the packages. */
package io.annulus.regions;
