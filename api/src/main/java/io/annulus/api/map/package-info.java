/** Maps of your own types. Start with {@link io.annulus.api.map.Maps}; a {@link io.annulus.api.map.TypedMap} is a view of any keyspace. */
@Version("0.4.0")
package io.annulus.api.map;

import org.osgi.annotation.versioning.Version;
