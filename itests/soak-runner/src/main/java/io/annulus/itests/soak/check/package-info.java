/** The soak's checkers. They do no I/O and read no clock: times are milliseconds since the start of the run. Their memory is bounded. */
package io.annulus.itests.soak.check;
