/**
 * The shared maps of {@link io.annulus.api.map.Maps}. Each is a keyspace: a linearizable one for a consistent map, and a causal one for an available map.
 *
 * <p>{@link io.annulus.maps.NodeMaps} opens a map, a {@code MapView} gives it the JDK's face, and a {@code ByteMap} makes the calls on a typed map of
 * bytes. Every stage is composed on one of the node's, and every wait is the node's, so maps run in virtual time too.
 */
package io.annulus.maps;
