/** The program behind {@code itests/redeploy}, which replaces real instances under the soak's checked load. */
package io.annulus.itests.soak.redeploy;
