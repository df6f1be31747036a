package io.annulus.membership;

import io.annulus.support.peer.Majority;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides what time it is, from what the nodes have said. Pure.
 *
 * <ol>
 *   <li>The clocks of most voters decide, unless another voter's clock still shows a time that was confirmed before.
 *   <li>Otherwise the confirmed times of most voters decide.
 *   <li>Otherwise this node keeps its confirmed time, or takes that of another node.
 * </ol>
 *
 * @param voters how many the ring has
 * @param toleranceMillis how far two times may differ and still agree
 */
record TimeVote(int voters, long toleranceMillis) {

    /** The clocks of a majority may be this many tolerances apart, so that a ring without time synchronization still has a time. */
    private static final int MOST_SPREAD = 10;

    /** A time, which may be wrong by as much as its error. */
    record Time(long millis, long errorMillis) {}

    /** What one node has said, advanced to now. */
    record Reading(boolean isVoter, Time clock, Optional<Time> confirmed) {}

    /**
     * The time to confirm; empty if nothing changes.
     *
     * @param isComplete whether every voter has replied or has had the time to
     */
    Optional<Long> decide(Reading own, List<Reading> others, boolean isComplete) {
        List<Reading> votes = Stream.concat(Stream.of(own), others.stream())
                .filter(Reading::isVoter)
                .toList();
        List<Time> known = others.stream()
                .flatMap(other -> other.confirmed.stream())
                .sorted(Comparator.comparingLong(Time::millis))
                .toList();
        return ofMajority(votes.stream().map(Reading::clock))
                .filter(time -> isComplete && votes.stream().noneMatch(vote -> objects(vote, time)))
                .or(() -> ofMajority(votes.stream().flatMap(vote -> vote.confirmed.stream())))
                .or(own::confirmed)
                .or(() -> known.stream().skip(Math.max(0, known.size() - 1) / 2).findFirst())
                .flatMap(time -> adopted(own, time, mostExact(time, known)));
    }

    /** A node prefers its own clock, and then the time that it has, as long as they agree with the decision. */
    private Optional<Long> adopted(Reading own, Time decided, Time exact) {
        Optional<Time> held = own.confirmed.filter(time -> agree(time, decided));
        if (agree(own.clock, exact)) {
            return Optional.of(own.clock.millis)
                    .filter(any -> held.filter(time -> agree(time, own.clock)).isEmpty());
        }
        return Optional.of(exact.millis).filter(any -> held.isEmpty());
    }

    boolean agree(Time one, Time other) {
        return Math.abs(one.millis - other.millis) <= toleranceMillis + one.errorMillis + other.errorMillis;
    }

    private boolean objects(Reading vote, Time proposed) {
        return vote.confirmed
                .filter(held -> agree(held, vote.clock) && !agree(held, proposed))
                .isPresent();
    }

    private Time mostExact(Time decided, List<Time> known) {
        return Stream.concat(Stream.of(decided), known.stream().filter(time -> agree(time, decided)))
                .min(Comparator.comparingLong(Time::errorMillis))
                .orElseThrow();
    }

    /** The median of the majority whose times are closest to each other. */
    private Optional<Time> ofMajority(Stream<Time> times) {
        List<Time> sorted = times.sorted(Comparator.comparingLong(Time::millis)).toList();
        int needed = Majority.of(voters);
        return IntStream.rangeClosed(0, sorted.size() - needed)
                .mapToObj(first -> {
                    Time median = sorted.get(first + (needed - 1) / 2);
                    long spread = sorted.get(first + needed - 1).millis - sorted.get(first).millis;
                    return new Time(median.millis, Math.max(spread, median.errorMillis));
                })
                .min(Comparator.comparingLong(Time::errorMillis))
                .filter(time ->
                        time.errorMillis <= Math.max(TimePoll.MOST_ROUND_TRIP_MILLIS, MOST_SPREAD * toleranceMillis));
    }
}
