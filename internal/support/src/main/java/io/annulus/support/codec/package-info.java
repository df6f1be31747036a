/** The checksummed frame of the small values that a node stores about itself. Pure. */
package io.annulus.support.codec;
