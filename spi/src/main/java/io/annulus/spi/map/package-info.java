/** What the shared maps need from their node; not for consumers. */
@Version("0.1.0")
package io.annulus.spi.map;

import org.osgi.annotation.versioning.Version;
