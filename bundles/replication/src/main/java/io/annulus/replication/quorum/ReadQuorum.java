package io.annulus.replication.quorum;

import io.annulus.api.Guarantee;
import io.annulus.api.ReplicaAnswer.Outcome;
import io.annulus.api.ReplicaAnswer.Role;
import java.util.List;

/**
 * Counts the answers to one read; only owners are asked. The answer of a replica that is not admitted (it may have lost what
 * it acknowledged) is joined and counts for nothing. Owned by the event loop.
 */
public final class ReadQuorum extends Quorum {

    private boolean isArcLost;
    private boolean atomic;
    private boolean inDoubt;

    /**
     * A counter.
     *
     * @param need what the owners that reads ask must give
     * @param owners whom it may ask
     */
    public ReadQuorum(Need need, List<Participant> owners) {
        super(List.of(need), owners);
    }

    /** Every answer is one from a range in doubt, because the ring says so. */
    public void doubtAll() {
        isArcLost = true;
    }

    /** Gives up all replicas but the reachable ones. */
    public void askOnly(int[] reachable) {
        long bits = 0;
        for (int replica : reachable) {
            bits |= 1L << replica;
        }
        for (int i = 0; i < size(); i++) {
            if ((bits >>> i & 1) == 0) {
                notAsked(i);
            }
        }
    }

    /** A replica answered. */
    public void answered(int replica, boolean admitted) {
        if (admitted && isArcLost) {
            answeredInDoubt(replica);
        } else {
            settle(replica, admitted ? Outcome.ACKNOWLEDGED : Outcome.NOT_ADMITTED, "", admitted);
        }
    }

    /** A replica answered from a range in doubt: it counts toward R, and the read claims no overlap. */
    public void answeredInDoubt(int replica) {
        inDoubt |= settle(replica, Outcome.ACKNOWLEDGED, "", false);
    }

    /** Whether an answer from a range in doubt was counted. */
    public boolean isInDoubt() {
        return inDoubt;
    }

    /** What is returned is held by a majority of the owners, of each set of them that takes writes. */
    public void writtenBack() {
        atomic = true;
    }

    @Override
    int received(Need need) {
        return count(need, Role.OWNER, Outcome.ACKNOWLEDGED);
    }

    @Override
    Guarantee guarantee(Need need) {
        int received = received(need);
        boolean overlap = received >= need.required() && received + need.opposite() > need.copies();
        if (!overlap || inDoubt) {
            return Guarantee.EVENTUAL;
        }
        return atomic ? Guarantee.ATOMIC : Guarantee.OVERLAP;
    }
}
