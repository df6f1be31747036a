/** What the JUnit Platform loads in the JVM that starts the tests. */
package io.annulus.exam.junit;
