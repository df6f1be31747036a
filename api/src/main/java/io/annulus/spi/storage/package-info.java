/** Seams between the storage engine and other bundles of Annulus; not for consumers. */
@Version("0.4.0")
package io.annulus.spi.storage;

import org.osgi.annotation.versioning.Version;
