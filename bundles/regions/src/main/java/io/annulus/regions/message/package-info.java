/** The requests and replies of regions, and their wire form. Values only. */
package io.annulus.regions.message;
