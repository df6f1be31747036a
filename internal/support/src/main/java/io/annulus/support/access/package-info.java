/** The user on whose behalf a command or an MBean operation runs. It needs only the JDK. */
package io.annulus.support.access;
