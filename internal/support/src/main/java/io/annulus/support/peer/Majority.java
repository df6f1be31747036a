package io.annulus.support.peer;

import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.RingMember;
import java.util.List;
import java.util.function.Predicate;

/** Counts majorities. Any thread; it allocates nothing. */
public final class Majority {

    private Majority() {}

    /** The smallest number of members of which any two sets overlap. */
    public static int of(int members) {
        return members / 2 + 1;
    }

    public static boolean isReached(int votes, int members) {
        return votes >= of(members);
    }

    /** Whether so many members overlap every majority, so that the others cannot form one. Half of them do. */
    public static boolean isBlocked(int votes, int members) {
        return !isReached(members - votes, members);
    }

    public static <M> boolean among(List<M> members, Predicate<M> votes) {
        return isReached(count(members, votes), members.size());
    }

    /** Whether a majority of each set of owners votes. A key that moves has two sets. */
    public static boolean inEach(List<ReplicaSet> sets, Predicate<RingMember> votes) {
        for (int i = 0; i < sets.size(); i++) {
            if (!isReached(
                    count(sets.get(i).list().owners(), votes), sets.get(i).copies())) {
                return false;
            }
        }
        return true;
    }

    private static <M> int count(List<M> members, Predicate<M> votes) {
        int count = 0;
        for (int i = 0; i < members.size(); i++) {
            count += votes.test(members.get(i)) ? 1 : 0;
        }
        return count;
    }
}
