/** A typed map over any keyspace. Start with {@link io.annulus.api.map.TypedMap#of}. */
@Version("0.3.0")
package io.annulus.api.map;

import org.osgi.annotation.versioning.Version;
