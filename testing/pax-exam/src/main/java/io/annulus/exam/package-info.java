/**
 * Karaf with Annulus, for Pax Exam tests of bundles that use the store. The options are created in the JVM that starts the tests, and the
 * tests run in Karaf.
 */
package io.annulus.exam;
