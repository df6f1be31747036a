/** Bulk reads of local records, with bounded memory and a rate limit. Everything here runs on the event loop. */
package io.annulus.support.scan;
