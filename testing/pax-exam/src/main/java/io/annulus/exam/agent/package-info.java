/** The Java agent of every test Karaf. It runs before Karaf starts, and uses only the JDK. */
package io.annulus.exam.agent;
