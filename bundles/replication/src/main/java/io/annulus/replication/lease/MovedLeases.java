package io.annulus.replication.lease;

import io.annulus.api.Leases;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The shared keys that were seen without a claim under the current ring. A later ring may come from a restore, which brings claims back. It keeps
 * the last {@value Leases#MOST}. Owned by the event loop.
 */
final class MovedLeases {
    /** @param timestamp no token that was granted under the shared key is later */
    record Move(long epoch, long timestamp) {
        static final Move NONE = new Move(-1, 0);
    }

    private record Name(String keyspace, String lease) {}

    private final Map<Name, Move> moves = new LinkedHashMap<>();

    Move of(LeaseKey key) {
        return moves.getOrDefault(new Name(key.keyspaceName(), key.name()), Move.NONE);
    }

    void note(LeaseKey key, Move move) {
        moves.put(new Name(key.keyspaceName(), key.name()), move);
        if (moves.size() > Leases.MOST) {
            moves.remove(moves.keySet().iterator().next());
        }
    }
}
