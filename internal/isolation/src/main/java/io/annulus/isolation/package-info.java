/**
 * Build-time rewriting of third-party classes, so that they do not share JVM-wide state with the host application. {@link
 * io.annulus.isolation.LibraryRewriter} runs in Maven; only a copy of {@link io.annulus.isolation.LibraryHost} is shipped.
 */
package io.annulus.isolation;
