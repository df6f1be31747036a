/** This region's own ring, and the requests between its members. Event loop only. */
package io.annulus.regions.local;
