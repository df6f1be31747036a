/** What keeps the causal contexts of live keys small; not for consumers. */
@Version("0.1.0")
package io.annulus.spi.version;

import org.osgi.annotation.versioning.Version;
