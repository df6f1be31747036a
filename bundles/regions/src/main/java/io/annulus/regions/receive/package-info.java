/** Serves other regions: a gateway checks their records, and the owners store them. Event loop only. */
package io.annulus.regions.receive;
