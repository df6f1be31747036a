/** Agreed values that both links and truncations change. */
package io.annulus.support.region;
