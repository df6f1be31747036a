/** Scripted stand-ins for the services around a core, which the tests of other modules get from the test jar. */
package io.annulus.simulator.fake;
