/** What goes between nodes, for those who watch over them. */
@Version("0.2.0")
package io.annulus.api.net;

import org.osgi.annotation.versioning.Version;
