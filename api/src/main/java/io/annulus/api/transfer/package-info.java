/** Export, import and truncation of a whole keyspace. These calls block, and use constant memory. */
@Version("0.4.0")
package io.annulus.api.transfer;

import org.osgi.annotation.versioning.Version;
