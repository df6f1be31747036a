/** The shipped alerts and dashboard, against a real Prometheus and real nodes on loopback. */
package io.annulus.itests.monitoring;
