/**
 * The kit's bundle, which starts the peers from within the test's Karaf, and answers the test's calls in each peer. A call and its answer are
 * files in the peer's directory, so they need no port and do not mix with the output of bundles.
 */
package io.annulus.exam.osgi;
