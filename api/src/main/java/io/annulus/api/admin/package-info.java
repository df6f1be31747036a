/** Status types for operators and their tools. All are immutable values. */
@Version("0.4.0")
package io.annulus.api.admin;

import org.osgi.annotation.versioning.Version;
