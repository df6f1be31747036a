/** The connections between regions: TCP with TLS 1.3 and mutual authentication. Its threads and sockets stay outside the event loop. */
package io.annulus.regions.tls;
