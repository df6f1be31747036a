/** The soak: real nodes under a checked load and ordinary events, for as long as you like. docs/soak.md describes it. */
package io.annulus.itests.soak;
