package io.annulus.api;

/**
 * The load of client operations on a node. Counts begin at the node's start.
 *
 * @param operations operations that run or wait
 * @param limit how many may run; during an overload it falls, and further ones are rejected
 * @param bytes the size of their keys, values and contexts
 * @param refused operations rejected, none of which was applied
 * @param reads reads started, and puts forwarded to an owner
 * @param extraReads hedged requests, sent in addition because a replica was slow
 * @param discarded writes acknowledged through this node that were already superseded; see {@link WriteResult#discarded()}
 */
public record LoadStatus(
        int operations, int limit, long bytes, long refused, long reads, long extraReads, long discarded) {}
