/** How the copies of a record are kept the same on all its owners, and what that has come to. */
@Version("0.2.0")
package io.annulus.api.repair;

import org.osgi.annotation.versioning.Version;
