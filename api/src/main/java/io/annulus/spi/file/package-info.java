/**
 * Who may read a node's files; not for consumers. Whatever holds data or a secret is created through {@link io.annulus.spi.file.PrivateFiles}, or
 * inside a directory that it has created. Every call blocks on the file system.
 */
@Version("0.1.0")
package io.annulus.spi.file;

import org.osgi.annotation.versioning.Version;
