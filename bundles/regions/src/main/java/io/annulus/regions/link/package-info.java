/** One link: its agreed values, its connection and greeting, and waiting for the other region. Event loop only. */
package io.annulus.regions.link;
