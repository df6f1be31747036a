/**
 * Finds the libraries inside a built artifact, and adds them to its SBOM. Maven's dependency graph does not show relocated
 * libraries or the bundles of a Karaf archive. Nothing here is shipped.
 */
package io.annulus.isolation.contents;
