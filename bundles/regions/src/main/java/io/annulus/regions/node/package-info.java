/** Wires and runs the links of one node, and offers the service for operators. {@code RegionNode} is the entry point. */
package io.annulus.regions.node;
