/** What the Redis port shares with its script engine, the doctor and the node's report; not for consumers. */
@Version("0.2.0")
package io.annulus.spi.resp;

import org.osgi.annotation.versioning.Version;
