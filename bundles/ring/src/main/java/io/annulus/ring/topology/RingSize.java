package io.annulus.ring.topology;

import io.annulus.api.ring.RingMember;
import io.annulus.ring.DisposableConfig;
import io.annulus.ring.state.DisposalSteps;
import io.annulus.ring.state.RingValue;
import java.util.Optional;

/** Notices a ring of disposable members that stays smaller than the group that its successors would need. Owned by the event loop. */
final class RingSize {

    /** Longer than the pause between the stops of a whole deployment. */
    private static final int SETTLING_ROUNDS = 5;

    private final DisposableConfig config;
    private int owners;

    /** The rounds since {@link #owners} changed. */
    private int rounds;

    RingSize(DisposableConfig config) {
        this.config = config;
    }

    /** The owners that were not declared dead. */
    private static int of(RingValue ring) {
        return (int) DisposalSteps.owners(ring)
                .map(RingMember::storeId)
                .filter(storeId -> !ring.dead().contains(storeId))
                .distinct()
                .count();
    }

    /** Call it once a second. */
    void round(RingValue ring) {
        int now = of(ring);
        rounds = now == owners ? rounds + 1 : 0;
        owners = now;
    }

    /** Whether the deployment runs one instance, and did not just stop the others. */
    boolean isSettledAtOne() {
        return owners == 1 && rounds >= SETTLING_ROUNDS;
    }

    /** A rollout may leave the ring a member short for a while. */
    Optional<String> warning() {
        return owners < config.members() && (isSettledAtOne() || rounds >= config.graceSeconds())
                ? Optional.of("The ring has fewer members than disposable.members: " + owners + " of "
                        + config.members()
                        + ". If they are killed, their successors serve only once " + config.members() + " are running."
                        + " Run more instances, or lower disposable.members.")
                : Optional.empty();
    }
}
