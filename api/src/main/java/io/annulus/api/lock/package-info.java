/** Locks and leader election on the leases of a linearizable keyspace. These calls block the caller, and start no threads. */
@Version("0.2.0")
package io.annulus.api.lock;

import org.osgi.annotation.versioning.Version;
