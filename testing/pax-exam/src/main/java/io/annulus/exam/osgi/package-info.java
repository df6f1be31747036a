/** Starts the peers from within Karaf, so that tests there can use and kill them and none is left when Karaf ends. */
package io.annulus.exam.osgi;
