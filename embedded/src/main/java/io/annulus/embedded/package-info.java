/**
 * Runs a node in any Java process, with the same code as in Karaf and without OSGi. Pass an {@link io.annulus.embedded.AnnulusConfig} to
 * {@code Annulus.start(config)} to get an {@link io.annulus.embedded.AnnulusNode}. The other packages of this module's jar are internal.
 */
package io.annulus.embedded;
