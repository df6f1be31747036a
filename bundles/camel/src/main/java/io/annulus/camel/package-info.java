/** Camel's cluster service, idempotent repository and aggregation repository on a linearizable keyspace. It uses only what Camel 3.22 and 4 have in common. */
@Version("0.1.0")
package io.annulus.camel;

import org.osgi.annotation.versioning.Version;
