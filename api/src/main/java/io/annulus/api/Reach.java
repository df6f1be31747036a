package io.annulus.api;

/**
 * Whether full-size datagrams pass between this node and a peer that replies to small ones.
 *
 * @param there whether one reached the peer
 * @param back whether one arrived from the peer
 */
public record Reach(boolean there, boolean back) {}
