package io.annulus.membership;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.membership.ClockSamples.Held;
import io.annulus.membership.ClockSamples.Sample;
import io.annulus.membership.TimeVote.Reading;
import io.annulus.membership.TimeVote.Time;
import io.annulus.spi.loop.Ticks;
import io.annulus.spi.message.ClockReply;
import io.annulus.spi.message.ClockRequest;
import io.annulus.spi.message.ConfirmedClockReply;
import io.annulus.spi.message.Message;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.time.ConfirmedTime;
import io.annulus.support.peer.Majority;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Has the node's time confirmed by a {@link TimeVote}. It asks the voters only while it has no confirmed time or a disputed one, or while its own clock or one that
 * {@link ClockWatch} has sampled disagrees. Owned by the event loop.
 */
final class TimePoll {

    private static final long INTERVAL_MILLIS = 500;

    /** How long silent voters have to object once a majority has replied. They are asked again within it. */
    private static final long PATIENCE_MILLIS = 750;

    private static final long REPORT_MILLIS = 15_000;
    private static final int MOST_EARLY_REQUESTS = 16;

    /** Nodes without a vote follow a dispute less closely, because there may be a thousand of them. */
    private static final int LOOKS_PER_POLL = 10;

    private final NodeRuntime runtime;
    private final Messenger messenger;
    private final NodeId self;
    private final Function<NodeId, Optional<MemberView>> members;
    private final Predicate<Endpoint> isBarred;
    private final ConfirmedTime time;
    private final TimeDispute dispute = new TimeDispute();
    private final ClockSamples samples;

    /** A request's id is this number plus the uptime, so a reply shows its own round trip. */
    private final long firstId;

    private List<RingMember> voters = List.of();

    /** Whether the time may come from a ring with one voter, and no second clock has shown it. */
    private boolean restsOnOneClock;

    private int earlyRequests;
    private long disputedLooks;
    private boolean isAsking;
    private OptionalLong majoritySinceMillis = OptionalLong.empty();
    private long lastAgreedMillis;
    private long seenSteps;
    private Cancellable timer = () -> {};

    TimePoll(
            NodeRuntime runtime,
            Messenger messenger,
            NodeId self,
            ClockSamples samples,
            Function<NodeId, Optional<MemberView>> members,
            Predicate<Endpoint> isBarred) {
        this.runtime = runtime;
        this.messenger = messenger;
        this.self = self;
        this.samples = samples;
        this.members = members;
        this.isBarred = isBarred;
        this.time = runtime.clock().confirmed();
        this.firstId = runtime.random().nextLong();
    }

    void onRing(Ring ring) {
        if (voters.isEmpty()) {
            lastAgreedMillis = uptimeMillis();
            // The ring may have had one voter when these replies were written.
            restsOnOneClock =
                    readings().stream().anyMatch(other -> other.confirmed().isPresent());
        }
        voters = ring.voters();

        time.setSoleVoter(voters.size() == 1 && isVoter(self));
        look();
    }

    /** A voter that has just appeared may complete the majority. Without a ring any node may become a voter, so that the time comes with the ring. */
    void onUp(Member member) {
        if (voters.isEmpty() && earlyRequests < MOST_EARLY_REQUESTS) {
            earlyRequests++;
            messenger.send(member.endpoint(), new ClockRequest(firstId + uptimeMillis()));
        } else if (!time.isConfirmed() && isVoter(member.node())) {
            look();
        }
    }

    void close() {
        timer.cancel();
    }

    /** Adds the confirmed time to a reply, if there is one. */
    Message completed(ClockReply reply) {
        OptionalLong held = time.heldMillis();
        return held.isPresent() && !lacksSecondClock()
                ? new ConfirmedClockReply(
                        reply.requestId(), reply.millis(), reply.trusted(), held.getAsLong(), dispute.isOpen())
                : reply;
    }

    /** The round trip of one of this poll's requests. For any other id it is out of range. */
    long roundTripMillis(long requestId) {
        return firstId + uptimeMillis() - requestId;
    }

    void onSample() {
        if (isAsking) {
            decide();
        }
    }

    Optional<String> problem() {
        if (voters.isEmpty() || isSettled() || uptimeMillis() - lastAgreedMillis < REPORT_MILLIS) {
            return Optional.empty();
        }
        if (dispute.isOpen()) {
            return Optional.of(disputeProblem());
        }
        if (time.isConfirmed()) {
            return Optional.of(
                    "the clock of this machine differs by "
                            + Math.abs(runtime.time().wallMillis() - time.millis())
                            + " ms from the confirmed time, by which values expire; check the clocks of all voters, and correct the wrong ones");
        }
        return Optional.of(
                "this node has no confirmed time, so it refuses to read or write values that expire, and purges nothing; start or"
                        + " reconnect most of the voters "
                        + voters.stream().map(RingMember::node).sorted().toList()
                        + ", and synchronize their time");
    }

    private String disputeProblem() {
        return "the time is disputed, because the clocks of the voters "
                + voters.stream()
                        .map(RingMember::node)
                        .filter(voter -> !dispute.isShownBy(voter))
                        .sorted()
                        .toList()
                + " have not shown it. "
                + (time.isConfirmed()
                        ? "Values expire by it, but compaction and purge go by the last undisputed time"
                        : "This node has no confirmed time, so it refuses values that expire, and purges nothing")
                + "; check the clocks of all voters against another machine, then start or remove those that are down";
    }

    private boolean isSettled() {
        return isOwnClockConfirmed() && !dispute.isOpen();
    }

    private void look() {
        timer.cancel();
        timer = runtime.loop()
                .schedule(Ticks.untilNext(runtime.time(), TimeUnit.MILLISECONDS.toNanos(INTERVAL_MILLIS)), this::look);
        samples.dropOutdated();
        countClocks();
        if (isSettled()) {
            lastAgreedMillis = uptimeMillis();
        }
        isAsking = isInDoubt() || dispute.isOpen() && (isVoter(self) || ++disputedLooks % LOOKS_PER_POLL == 0);
        if (!isAsking) {
            majoritySinceMillis = OptionalLong.empty();
            return;
        }
        decide();
        ClockRequest request = new ClockRequest(firstId + uptimeMillis());
        voters.stream()
                .filter(voter -> !voter.node().equals(self))
                .map(voter -> members.apply(voter.node())
                        .map(view -> view.member().endpoint())
                        .orElse(voter.endpoint()))
                .filter(isBarred.negate())
                .forEach(endpoint -> messenger.send(endpoint, request));
    }

    /** The agreement of most voters ends a poll, so one wrong clock in a large ring does not make all nodes ask for ever. */
    private boolean isInDoubt() {
        if (!isOwnClockConfirmed() || lacksSecondClock() || dispute.forbidsUse()) {
            return true;
        }
        int agreeing = isVoter(self) ? 1 : 0;
        boolean isContradicted = false;
        for (Reading other : readings()) {
            boolean agrees = vote().agree(other.confirmed().orElse(other.clock()), new Time(time.millis(), 0));
            agreeing += agrees && other.isVoter() ? 1 : 0;
            isContradicted |= !agrees;
        }
        return isContradicted && !Majority.isReached(agreeing, voters.size());
    }

    private boolean isOwnClockConfirmed() {
        return time.isConfirmed() && Math.abs(runtime.time().wallMillis() - time.millis()) <= time.toleranceMillis();
    }

    private void decide() {
        int replied = (isVoter(self) ? 1 : 0)
                + (int) readings().stream().filter(Reading::isVoter).count();
        // After a step of the wall clock, silent voters get their time to object again.
        long sinceMillis = seenSteps == samples.steps() ? majoritySinceMillis.orElse(uptimeMillis()) : uptimeMillis();
        seenSteps = samples.steps();
        majoritySinceMillis =
                Majority.isReached(replied, voters.size()) ? OptionalLong.of(sinceMillis) : OptionalLong.empty();
        boolean isComplete = replied == voters.size() || uptimeMillis() - sinceMillis >= PATIENCE_MILLIS;
        vote().decide(ownReading(), readings(), isComplete).ifPresent(this::confirm);
        countClocks();
        if (dispute.forbidsUse()) {
            time.setDoubted(true);
        } else if (vote().isPlausible(ownReading(), readings()) && !lacksSecondClock()) {
            time.setDoubted(false);
        } else if ((replied == voters.size() || isComplete && lacksSecondClock())
                && time.heldMillis().isPresent()) {
            time.setDoubted(true);
        }
    }

    private void confirm(long millis) {
        Predicate<Reading> holdsIt = node -> node.confirmed()
                .filter(held -> vote().areNear(held, new Time(millis, 0)))
                .isPresent();
        if (!holdsIt.test(ownReading())) {
            dispute.restart(readings().stream().noneMatch(holdsIt));
        }
        time.confirm(millis);
    }

    private void countClocks() {
        Reading own = ownReading();
        restsOnOneClock = (restsOnOneClock || voters.size() == 1) && !vote().isShownTwice(own, readings());
        own.confirmed().ifPresent(held -> updateDispute(held, own.clock()));
        time.setDisputed(dispute.isOpen());
        if (restsOnOneClock) {
            time.forgetUndisputed();
        }
    }

    private void updateDispute(Time held, Time ownClock) {
        Map<NodeId, Boolean> showing = new HashMap<>();
        showing.put(self, vote().areNear(held, ownClock));
        samples.recent().forEach(sample -> {
            Reading other = readingOf(sample);
            showing.put(sample.reply().node(), vote().areNear(held, other.clock()));
            if (sample.reply().held().filter(Held::isDisputed).isPresent()
                    && vote().areNear(held, other.confirmed().orElseThrow())) {
                dispute.join();
            }
        });
        dispute.count(voters.stream().map(RingMember::node).toList(), showing);
    }

    /** One clock is enough only while the ring has one voter. */
    private boolean lacksSecondClock() {
        return restsOnOneClock && voters.size() > 1;
    }

    private Reading ownReading() {
        OptionalLong held = time.heldMillis();
        return new Reading(
                isVoter(self),
                new Time(runtime.time().wallMillis(), 0),
                held.isPresent() ? Optional.of(new Time(held.getAsLong(), 0)) : Optional.empty());
    }

    private List<Reading> readings() {
        return samples.recent().stream().map(this::readingOf).toList();
    }

    private Reading readingOf(Sample sample) {
        return new Reading(
                isVoter(sample.reply().node()),
                new Time(sample.clockMillis(), sample.errorMillis()),
                sample.reply().held().map(held -> new Time(held.millis() + sample.ageMillis(), sample.errorMillis())));
    }

    private TimeVote vote() {
        return new TimeVote(voters.size(), time.toleranceMillis());
    }

    List<RingMember> voters() {
        return voters;
    }

    boolean isVoter(NodeId node) {
        return voters.stream().anyMatch(voter -> voter.node().equals(node));
    }

    private long uptimeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(runtime.time().nanos());
    }
}
