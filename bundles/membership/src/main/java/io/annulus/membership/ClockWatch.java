package io.annulus.membership;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.membership.ClockSamples.Held;
import io.annulus.membership.ClockSamples.Reply;
import io.annulus.membership.ClockSamples.Sample;
import io.annulus.spi.message.ClockReply;
import io.annulus.spi.message.ClockRequest;
import io.annulus.spi.message.ConfirmedClockReply;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.Verb;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.HybridClock;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.runtime.Sender;
import io.annulus.spi.time.ClockTrust;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides whether this node's clock is trusted. It probes one random voter after another, and gives the hybrid clock their median offset. It
 * also answers the clock requests of others. Owned by the event loop.
 */
final class ClockWatch {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long FIRST_INTERVAL_NANOS = 100 * NANOS_PER_MILLI;
    private static final long INTERVAL_NANOS = 2_000 * NANOS_PER_MILLI;
    private static final int FIRST_QUESTIONS = 5;

    /** An answer that took longer says too little. */
    private static final long MOST_ROUND_TRIP_NANOS = 500 * NANOS_PER_MILLI;

    private final NodeRuntime runtime;
    private final Messenger messenger;
    private final Supplier<List<MemberView>> members;
    private final Consumer<Optional<String>> problem;
    private final ClockSamples samples;
    private final TimePoll poll;
    private final Cancellable listening;
    private Cancellable timer;
    private int questions;
    private long asked;
    private long askedNanos;
    private boolean isSoleMember;

    /** Whether the last comparison was with the only reachable node, and that trusts its clock. */
    private boolean isOneAgainstOne;

    /**
     * Begins to ask.
     *
     * @param problem gets what an operator must fix, after each request and reply
     */
    ClockWatch(
            NodeRuntime runtime,
            Messenger messenger,
            Supplier<List<MemberView>> members,
            ClockSamples samples,
            TimePoll poll,
            Consumer<Optional<String>> problem) {
        this.runtime = runtime;
        this.messenger = messenger;
        this.members = members;
        this.samples = samples;
        this.poll = poll;
        this.problem = problem;
        this.asked = runtime.random().nextLong();
        this.listening = messenger.listen(
                Set.of(Verb.CLOCK_REQUEST, Verb.CLOCK_REPLY, Verb.CONFIRMED_CLOCK_REPLY), this::onMessage);
        this.timer = runtime.loop().schedule(FIRST_INTERVAL_NANOS, this::ask);
        runtime.clock().askingOthers();
    }

    void close() {
        poll.close();
        listening.cancel();
        timer.cancel();
    }

    void noteSoleMember(boolean isSole) {
        isSoleMember = isSole;
    }

    private void ask() {
        timer = runtime.loop().schedule(intervalNanos(), this::ask);
        HybridClock clock = runtime.clock();
        List<Endpoint> others = others().toList();
        isOneAgainstOne &= others.size() == 1;
        if (!others.isEmpty()) {
            questions++;
            asked++;
            askedNanos = now();
            messenger.send(others.get(runtime.random().nextInt(others.size())), new ClockRequest(asked));
        } else if ((isSoleMember || members.get().size() == 1) && (clock.jumpMillis() != 0 || isContradicted())) {
            // No other node can ever confirm the wall clock.
            clock.compare(clock.jumpMillis(), false);
        } else if (isContradicted()) {
            // The others are out of reach, but their last time confirms a correction.
            clock.compare(clock.offsetMillis(), true);
        }
        problem.accept(problem());
    }

    /** While something is wrong it asks as often as a reply may take, so that a correction is noticed soon. */
    private long intervalNanos() {
        if (questions < FIRST_QUESTIONS) {
            return FIRST_INTERVAL_NANOS;
        }
        return runtime.clock().jumpMillis() != 0 || isContradicted() ? MOST_ROUND_TRIP_NANOS : INTERVAL_NANOS;
    }

    /** Other nodes may be many on one machine. Only a ring with one voter, or none yet, needs their clocks. */
    private boolean isJudge(NodeId node) {
        return poll.voters().size() < 2 || poll.isVoter(node);
    }

    private Stream<Endpoint> others() {
        return members.get().stream()
                .filter(view -> view.status() == MemberStatus.UP
                        && isJudge(view.member().node()))
                .map(view -> view.member().endpoint())
                .filter(endpoint -> !endpoint.equals(messenger.local()));
    }

    private boolean isContradicted() {
        return ClockTrust.isWrong(runtime.clock());
    }

    private void onMessage(Sender from, Message message) {
        if (message instanceof ClockRequest request) {
            messenger.send(from.endpoint(), poll.completed(answer(request)));
        } else if (message instanceof ClockReply reply) {
            onReply(reply.requestId(), new Reply(from.node(), reply.millis(), reply.trusted(), Optional.empty()));
        } else if (message instanceof ConfirmedClockReply reply) {
            Held held = new Held(reply.confirmedMillis(), reply.disputed());
            onReply(reply.requestId(), new Reply(from.node(), reply.millis(), reply.trusted(), Optional.of(held)));
        }
    }

    private void onReply(long requestId, Reply reply) {
        long roundTripNanos = now() - askedNanos;
        boolean isProbe = requestId == asked && roundTripNanos <= MOST_ROUND_TRIP_NANOS;
        long roundTripMillis = requestId == asked ? roundTripNanos / NANOS_PER_MILLI : poll.roundTripMillis(requestId);
        if (!samples.add(reply, roundTripMillis, isProbe)) {
            return;
        }
        poll.onSample();
        if (isProbe) {
            judge();
        }
    }

    /** After a jump it gives the wall time as untrusted. Otherwise nodes whose clocks were all corrected would confirm each other's old time. */
    private ClockReply answer(ClockRequest request) {
        HybridClock clock = runtime.clock();
        return clock.jumpMillis() != 0
                ? new ClockReply(request.requestId(), runtime.time().wallMillis(), false)
                : new ClockReply(request.requestId(), clock.millis(), clock.isTrusted());
    }

    /** Nodes that distrust their own clock count only if there is no other. A node that distrusts its own believes one that does not. */
    private void judge() {
        HybridClock clock = runtime.clock();
        List<Sample> probes = samples.probes().stream()
                .filter(probe -> isJudge(probe.reply().node()))
                .toList();
        if (probes.isEmpty()) {
            return;
        }

        boolean known = probes.stream().anyMatch(probe -> probe.reply().isTrusted());
        List<Long> ahead = probes.stream()
                .filter(probe -> probe.reply().isTrusted() || !known)
                .map(probe -> probe.clockMillis() - clock.millis())
                .sorted(Comparator.comparing(Math::abs))
                .toList();
        long most = ahead.get((ahead.size() - 1) / 2);
        clock.compare(most, ahead.size() > 1 || known && !clock.isTrusted());
        isOneAgainstOne = known && others().limit(2).count() == 1;
        problem.accept(problem());
    }

    private Optional<String> problem() {
        HybridClock clock = runtime.clock();
        long offset = clock.offsetMillis();
        String differs =
                "the clock of this machine is " + Math.abs(offset) + " ms " + (offset > 0 ? "behind" : "ahead of");
        String noTime = clock.confirmed().isConfirmed()
                ? ""
                : ". Until most voters agree, this node has no confirmed time and refuses values that expire";
        if (offset != 0 && clock.jumpMillis() == 0 && !clock.confirmed().isConfirmed()) {
            return Optional.of(differs
                    + " the clocks of the reachable nodes, which are too few to tell which is wrong; check them against"
                    + " another machine" + noTime);
        }
        if (isContradicted()) {
            return Optional.of(
                    differs + " the clocks of most other nodes; correct it. Until then, other nodes assign the"
                            + " timestamps of this node's last-write-wins writes" + noTime);
        }
        if (clock.jumpMillis() != 0) {
            return Optional.of("the clock of this machine has jumped by " + clock.jumpMillis()
                    + " ms, and the other nodes do not confirm the new time; correct this clock or theirs, and start or"
                    + " remove members that are down. Timestamps ignore the jump" + noTime);
        }
        return offset != 0 && isOneAgainstOne
                ? Optional.of(
                        differs + " the clock of the only other reachable node; check both against a third machine,"
                                + " and correct the wrong one")
                : poll.problem();
    }

    private long now() {
        return runtime.time().nanos();
    }
}
