/** Counts what clients of a port do, in bounded memory. Any thread. */
package io.annulus.support.limit;
