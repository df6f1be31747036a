/** The operations on records that only the store uses; not for consumers. */
@Version("0.4.0")
package io.annulus.spi.version;

import org.osgi.annotation.versioning.Version;
