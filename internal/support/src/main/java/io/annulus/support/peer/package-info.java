/** Requests to other nodes: addresses, timeouts, fan-out and majorities. Everything here runs on the event loop. */
package io.annulus.support.peer;
