/**
 * CRDTs for causal keyspaces (counter, set, map, register and flag), and application-defined merge functions. They merge concurrent changes
 * from any nodes instead of returning siblings.
 *
 * <p>Views such as {@link io.annulus.api.type.Counter} are immutable, cheap and thread-safe. Do not modify an array that you passed in
 * until the stage completes. Returned arrays belong to the caller.
 */
@Version("0.1.0")
package io.annulus.api.type;

import org.osgi.annotation.versioning.Version;
