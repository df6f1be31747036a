/** Reads configuration from the disk, the environment and Karaf's Configuration Admin. All calls may block. */
package io.annulus.support.config.system;
