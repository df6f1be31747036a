/** Notifications of changed keys: watches of one key, and the change feed of a keyspace. */
@Version("0.2.0")
package io.annulus.api.feed;

import org.osgi.annotation.versioning.Version;
