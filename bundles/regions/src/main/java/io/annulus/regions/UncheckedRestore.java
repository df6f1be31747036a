package io.annulus.regions;

import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.ring.RingState;
import io.annulus.api.runtime.Completion;
import io.annulus.spi.consensus.CopyMark;
import io.annulus.spi.region.Links;
import io.annulus.spi.ring.AgreedValues;
import java.util.Optional;

/**
 * Below feature level 3 a purge leaves no trace, so nobody can tell whether an old backup holds purged values. A ring that was restored from one
 * shares no keyspace with a region that cannot check them, unless an operator accepts that. Owned by the event loop.
 *
 * <p>Agreed values: {@code unchecked-restore} is the epoch that recorded the restore, and {@code unchecked-restore/REGION} the one that was accepted.
 */
final class UncheckedRestore {
    private static final String NAME = "unchecked-restore";

    private final RegionsEnvironment environment;
    private boolean isVoting;

    UncheckedRestore(RegionsEnvironment environment) {
        this.environment = environment;
    }

    /** Has the ring record the restore, so that it outlasts this node's mark and reaches later members. A failed vote is still due. */
    void tick() {
        if (!isVoting && isUnrecorded(environment, environment.agreed())) {
            isVoting = true;
            environment
                    .rings()
                    .agree(
                            ring -> isUnrecorded(environment, ring.agreed())
                                    ? ring.agreed().with(NAME, Long.toString(ring.epoch() + 1))
                                    : ring.agreed(),
                            Completion.of(ring -> isVoting = false, failure -> isVoting = false));
        }
    }

    /** Why a keyspace is not shared with a region that is below feature level 3. */
    static Optional<String> objection(RegionsEnvironment environment, String region) {
        AgreedValues agreed = environment.agreed();
        if (!isUnrecorded(environment, agreed) && epochOf(agreed, NAME) <= epochOf(agreed, NAME + "/" + region)) {
            return Optional.empty();
        }
        return Optional.of("this region was restored and may hold deleted keys, which region " + region
                + " cannot check below feature level 3; run kv:upgrade --commit in both, or kv:region add " + region
                + " --accept-old-data here");
    }

    static AgreedValues accepted(AgreedValues agreed, String region) {
        return agreed.get(NAME)
                .map(epoch -> agreed.with(NAME + "/" + region, epoch))
                .orElse(agreed);
    }

    private static boolean isUnrecorded(RegionsEnvironment environment, AgreedValues agreed) {
        return environment.featureLevel() < FeatureLevel.THIRD
                && CopyMark.read(environment.system())
                        .filter(mark -> mark.isRestore() && mark.epoch() >= epochOf(agreed, NAME))
                        .filter(mark -> isOld(environment, mark))
                        .isPresent();
    }

    /** The last full sync is the latest time at which a link is known to have worked. A link that only receives has none. */
    private static boolean isOld(RegionsEnvironment environment, CopyMark mark) {
        long keepMillis = environment.host().keepMillis();
        return keepMillis > 0
                && environment.rings().state().standing() == RingState.Standing.OWNER
                && new Links(environment.agreed())
                        .all().stream()
                                .anyMatch(link -> new LinkLedger(environment.system(), link).lastSyncMillis()
                                        < mark.millis() - keepMillis / 2);
    }

    private static long epochOf(AgreedValues agreed, String name) {
        return agreed.get(name).map(Long::parseLong).orElse(0L);
    }
}
