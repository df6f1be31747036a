/** The agent's bundle activator. */
package io.annulus.itests.soak.agent.osgi;
