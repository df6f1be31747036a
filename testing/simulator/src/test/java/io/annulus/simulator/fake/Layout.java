package io.annulus.simulator.fake;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ring.PreferenceList;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import java.util.ArrayList;
import java.util.List;

/**
 * Who owns what in a {@link TestRing}: the owners of a token are the member that it falls to and those that follow.
 *
 * @param members in the order of the walk
 * @param copies N of every keyspace, 0 for what is configured; and so on
 * @param arcBits 0 gives all keys the same preference list
 */
public record Layout(List<RingMember> members, int copies, int reads, int writes, int arcBits) {

    public static final int ARC_BITS = 6;

    public Layout {
        members = List.copyOf(members);
    }

    public static Layout of(List<RingMember> members) {
        return new Layout(members, 0, 0, 0, ARC_BITS);
    }

    /** Every member owns every key, and one reply is enough. */
    public static Layout ownedByAll(List<RingMember> members, int arcBits) {
        return new Layout(members, members.size(), 1, 1, arcBits);
    }

    public Layout with(int newCopies, int newReads, int newWrites) {
        return new Layout(members, newCopies, newReads, newWrites, arcBits);
    }

    public ReplicaSet replicas(Token token, KeyspaceSettings settings) {
        int wanted = copies == 0 ? settings.copies() : copies;
        int kept = Math.min(wanted, members.size());
        return new ReplicaSet(
                kept,
                Math.min(reads == 0 ? settings.reads() : reads, kept),
                Math.min(writes == 0 ? settings.writes() : writes, kept),
                walk(token, kept));
    }

    private PreferenceList walk(Token token, int owners) {
        int first = token.arc(arcBits) % members.size();
        List<RingMember> walk = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            walk.add(members.get((first + i) % members.size()));
        }
        return new PreferenceList(walk.subList(0, owners), walk.subList(owners, walk.size()));
    }
}
