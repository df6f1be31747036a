/** The soak's nodes as the driver sees them: their processes, their agents, and the monitor of their health and resources. */
package io.annulus.itests.soak.cluster;
