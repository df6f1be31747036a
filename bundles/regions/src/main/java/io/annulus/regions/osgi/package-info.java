/** The components that wire the links in an OSGi framework. */
package io.annulus.regions.osgi;
