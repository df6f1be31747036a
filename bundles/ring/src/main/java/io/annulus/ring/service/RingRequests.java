package io.annulus.ring.service;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.MemberView;
import io.annulus.ring.state.RingPeers;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/** Chooses whom a node asks for a ring, and limits how often. Owned by the event loop. */
final class RingRequests {
    /** Members that are told of a new ring, or asked for one, at a time. */
    private static final int FANOUT = 4;

    /** Whoever is refused by many at once asks each of them only so often. */
    private static final long ASK_AGAIN_NANOS = 50_000_000L;

    /** A ring of so many members takes 10 kB or more, so it is fetched from one node at a time. */
    private static final int LARGE_MEMBERS = 100;

    private static final long FETCH_NANOS = 250_000_000L;

    private final RingPeers peers;
    private final SupportedLevels levels;
    private final Endpoint self;
    private final Map<Endpoint, Long> asked = new HashMap<>();
    private OptionalLong fetchedNanos = OptionalLong.empty();

    RingRequests(RingPeers peers, SupportedLevels levels, Endpoint self) {
        this.peers = peers;
        this.levels = levels;
        this.self = self;
    }

    /** Returns whether the node may ask for the successor of a ring of some size now. If so, that counts as a fetch. */
    boolean beginFetch(int members, boolean isStoring) {
        long now = peers.now();
        if (members >= LARGE_MEMBERS
                && (isStoring || fetchedNanos.isPresent() && now - fetchedNanos.getAsLong() < FETCH_NANOS)) {
            return false;
        }
        fetchedNanos = OptionalLong.of(now);
        return true;
    }

    /** Asks a node for a ring later than that of an epoch, unless it was just asked. */
    void ask(Endpoint node, long epoch) {
        long now = peers.now();
        Long last = asked.get(node);
        if (!node.equals(self) && (last == null || now - last >= ASK_AGAIN_NANOS)) {
            asked.put(node, now);
            peers.messenger().send(node, levels.request(epoch));
        }
    }

    /** The limits start again with each new ring. */
    void reset() {
        asked.clear();
        fetchedNanos = OptionalLong.empty();
    }

    Set<Endpoint> someMembers(Predicate<MemberView> fits) {
        List<MemberView> views =
                peers.membership().members().stream().filter(fits).toList();
        Set<Endpoint> chosen = new LinkedHashSet<>();
        for (int i = 0; i < FANOUT && !views.isEmpty(); i++) {
            MemberView view = views.get(peers.runtime().random().nextInt(views.size()));
            chosen.add(view.member().endpoint());
        }
        return chosen;
    }
}
