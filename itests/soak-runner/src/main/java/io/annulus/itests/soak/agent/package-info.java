/**
 * The application that runs inside each node of the soak, and calls the API as the driver tells it to. It keeps no model, so a kill loses
 * nothing that the checks need. It is also packed as a bundle, and therefore uses only the JDK, OSGi and the API.
 *
 * <p>The agent connects to the driver through a Unix domain socket. Requests and replies are lines of tab-separated fields, and many can be in flight:
 *
 * <pre>
 * ID COMMAND ARGUMENT...
 * ID ok FIELD...
 * ID refused|unknown MESSAGE     the call failed, and was not applied or may have been
 * </pre>
 */
package io.annulus.itests.soak.agent;
