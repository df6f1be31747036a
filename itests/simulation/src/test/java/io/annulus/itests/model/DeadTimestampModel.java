package io.annulus.itests.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A last-write-wins key under a greatest TTL: a put, and then a put or a delete. Each of three owners drops its record at any time after its cutoff. Both
 * writes may arrive again anywhere and at any time, as from a hint, a region or a backup. Owners have the fastest time, and readers the slowest.
 */
record DeadTimestampModel(Set<Rule> rules) {

    enum Rule {
        /** No value outlives the lifespan. */
        LIMIT,
        /** The limit counts from the timestamp, which is older than the write in a retry. */
        LIMIT_FROM_TIMESTAMP,
        /** A record stays for the whole lifespan, even if its own value ends earlier. */
        WHOLE_LIFESPAN,
        /** The cutoff allows for the skew. */
        MARGIN
    }

    /** @param expiry equals the timestamp in a delete */
    record Version(int timestamp, int expiry) {
        static final Version NONE = new Version(-1, -1);

        Version join(Version other) {
            return other.timestamp > timestamp ? other : this;
        }

        Version at(int time) {
            return expiry > time ? this : NONE;
        }
    }

    record State(int now, List<Version> owners, List<Version> acknowledged) {
        State with(int owner, Version version) {
            List<Version> next = new ArrayList<>(owners);
            next.set(owner, version);
            return new State(now, next, acknowledged);
        }

        Version latest() {
            return acknowledged.stream().reduce(Version.NONE, Version::join);
        }
    }

    private static final int OWNERS = 3;
    private static final int LIFESPAN = 3;
    private static final int SKEW = 2;
    private static final int LAST_WRITE = 3;
    private static final int END = LAST_WRITE + LIFESPAN + 1;

    List<State> firsts() {
        return List.of(new State(0, Collections.nCopies(OWNERS, Version.NONE), List.of()));
    }

    List<State> next(State state) {
        List<State> next = new ArrayList<>();
        if (state.now < END) {
            next.add(new State(state.now + 1, state.owners, state.acknowledged));
        }
        for (int owner = 0; owner < OWNERS; owner++) {
            Version held = state.owners.get(owner);
            if (isDead(held, state.now + SKEW)) {
                next.add(state.with(owner, Version.NONE));
            }
            for (Version stale : state.acknowledged) {
                next.add(state.with(owner, held.join(stale)));
            }
        }
        if (state.acknowledged.size() < 2 && state.now <= LAST_WRITE) {
            next.addAll(writes(state));
        }
        return next;
    }

    /** Whether some quorum shows something else than the last write. */
    boolean isBad(State state) {
        return IntStream.range(0, OWNERS)
                .mapToObj(first -> state.owners.get(first).join(state.owners.get((first + 1) % OWNERS)))
                .anyMatch(found -> !found.at(state.now).equals(state.latest().at(state.now)));
    }

    private boolean isDead(Version version, int time) {
        int end = rules.contains(Rule.WHOLE_LIFESPAN) ? version.timestamp + LIFESPAN : version.expiry;
        return end + (rules.contains(Rule.MARGIN) ? SKEW : 0) <= time;
    }

    /** The owners are alike, so one choice of the quorum stands for all. */
    private List<State> writes(State state) {
        List<State> next = new ArrayList<>();
        for (int timestamp = state.latest().timestamp + 1; timestamp <= state.now; timestamp++) {
            int limit = (rules.contains(Rule.LIMIT_FROM_TIMESTAMP) ? timestamp : state.now) + LIFESPAN;
            for (int expiry = timestamp; expiry <= (rules.contains(Rule.LIMIT) ? limit : END); expiry++) {
                Version written = new Version(timestamp, expiry);
                List<Version> all = new ArrayList<>(state.acknowledged);
                all.add(written);
                next.add(new State(state.now, List.of(written, written, state.owners.get(2)), all));
            }
        }
        return next;
    }
}
