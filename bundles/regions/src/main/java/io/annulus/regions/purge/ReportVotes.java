package io.annulus.regions.purge;

import io.annulus.regions.link.Channel;
import io.annulus.regions.link.FirstReports;
import io.annulus.regions.local.LocalRing;
import io.annulus.spi.ring.AgreedValues;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Completes the {@link FirstReports} from the replies to this node's greetings. The other region may never greet, or its first greeting may have come
 * from a node that had missed a time of purge. The first member that is up votes. Owned by the event loop.
 */
final class ReportVotes {
    private final LocalRing local;
    private final Channel channel;
    private boolean isVoting;

    ReportVotes(LocalRing local, Channel channel) {
        this.local = local;
        this.channel = channel;
    }

    /**
     * If the vote fails, the next call starts another.
     *
     * @param isNeeded by keyspace, whether a later time is worth a vote
     */
    void tick(Predicate<String> isNeeded) {
        if (!isVoting
                && local.isFirstUp(local.members())
                && completed(local.agreed(), isNeeded).isPresent()) {
            isVoting = true;
            local.vote(
                    ring -> completed(ring.agreed(), isNeeded)
                            .orElseThrow(() -> new IllegalStateException("No report is left to record.")),
                    () -> isVoting = false);
        }
    }

    private Optional<AgreedValues> completed(AgreedValues before, Predicate<String> isNeeded) {
        String region = channel.link().region();
        AgreedValues agreed = before;
        for (String name : channel.link().settings().keyspaces()) {
            if (channel.pastOf(name).isPresent()
                    && (FirstReports.isAwaited(agreed, region, name) || isNeeded.test(name))) {
                agreed = FirstReports.reported(
                        agreed, region, name, channel.purgedMillis(name), channel.remoteVersion());
            }
        }
        return Optional.of(agreed).filter(after -> !after.equals(before));
    }
}
