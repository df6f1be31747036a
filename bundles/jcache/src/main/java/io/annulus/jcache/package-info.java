/** A JCache (JSR 107) provider. Start with {@link io.annulus.jcache.AnnulusCachingProvider}. */
@Version("0.1.0")
package io.annulus.jcache;

import org.osgi.annotation.versioning.Version;
