/** What the replication between regions needs from a node, and its messages. */
@Version("0.3.0")
package io.annulus.spi.region;

import org.osgi.annotation.versioning.Version;
