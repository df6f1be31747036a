/** Anti-entropy, the journal and recovery from corruption, on whole simulated nodes. */
package io.annulus.itests.scenario.repair;
