/** The simulation's side of the JCache provider's seam, which is private to this package. */
package io.annulus.jcache;
