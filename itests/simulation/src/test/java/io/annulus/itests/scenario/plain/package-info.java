/** Puts, deletes and gets without options, during and right after outages. */
package io.annulus.itests.scenario.plain;
