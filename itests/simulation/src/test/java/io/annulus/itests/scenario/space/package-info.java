/** Disks that fill and are freed. */
package io.annulus.itests.scenario.space;
