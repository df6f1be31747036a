/** Measurements of whole simulated nodes at large sizes. Each takes its size as a parameter, so that tests run it small. */
package io.annulus.itests.scale;
