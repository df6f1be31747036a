package io.annulus.regions.message;

import io.annulus.support.peer.ClockRates;
import java.util.List;

/**
 * What one node may not have sent over a link. Times are ages in milliseconds. Immutable.
 *
 * @param backlogMillis the age of the oldest entry of its backlog that is not confirmed
 * @param remoteId the id of the other side under which the rest is confirmed; 0 if the node has nothing to send or does not say
 * @param periods those of {@code UnloggedWrites}
 */
public record Unsent(long backlogMillis, long remoteId, List<Period> periods) {
    /** An age that nobody knows. */
    public static final long UNKNOWN = Long.MAX_VALUE;

    static final Unsent NOTHING = new Unsent(0, 0, List.of());

    /** The node held no unlogged write at either end, unless the end is now. */
    public record Period(long beginMillis, long endMillis) {}

    /**
     * An age beyond which every write of a region is confirmed, counted from the start of a survey. A node that held unlogged writes at the moment up to
     * which all backlogs are sent may have passed them to an owner later, so the beginning of that period counts.
     *
     * @param surveyMillis the time within which the nodes answered
     */
    public static long lagMillis(List<Unsent> nodes, long surveyMillis) {
        long backlogs = nodes.stream().mapToLong(Unsent::backlogMillis).max().orElse(0);
        return nodes.stream()
                .flatMap(node -> node.periods().stream())
                .filter(period -> period.endMillis() - ClockRates.atMost(surveyMillis) <= ClockRates.atMost(backlogs))
                .mapToLong(Period::beginMillis)
                .reduce(backlogs, Math::max);
    }
}
