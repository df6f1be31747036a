/** Offers {@link io.annulus.api.map.Maps} to bundles. */
package io.annulus.maps.osgi;
