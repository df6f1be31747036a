package io.annulus.ring.topology;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.ring.service.RingFormation;
import io.annulus.ring.service.RingProposer;
import io.annulus.ring.state.EvenRing;
import io.annulus.ring.state.RingPeers;
import io.annulus.ring.state.RingSteps;
import io.annulus.ring.state.RingValue;
import io.annulus.ring.state.Target;
import io.annulus.spi.message.Joining;
import io.annulus.spi.message.Verb;
import io.annulus.spi.metadata.Disposables;
import io.annulus.spi.metadata.Leavers;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.Sender;
import io.annulus.spi.text.EscapedLog;
import io.annulus.support.peer.Majority;
import io.annulus.support.peer.Peers;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A voter's part of automatic joins. Every voter queues the nodes that ask, and the one that leads jobs commits them. Their requests drive it,
 * so it costs nothing while nobody asks. See "Automatic join" in docs/design/ring.md. Owned by the event loop.
 */
public final class JoinLeader {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(JoinLeader.class));
    private static final long REPORTS_MILLIS = 1_000;

    /** An attempt takes messages to every node. */
    private static final long RETRY_MILLIS = 5_000;

    /** How long a join yields to a handover. */
    private static final long YIELD_MILLIS = 15_000;

    private static final Problem UNCONFIRMED_COPY = Problem.degraded(
            JoinApplicant.PROBLEM,
            "New nodes do not join, because this node is the only member and runs on a copied data directory, and the ring may have grown"
                    + " since the copy. If no newer state of the directory exists, stop the node, create the file 'latest' in it, and start the node.");

    private final RingPeers peers;
    private final RingFormation formation;
    private final RingMover mover;
    private final RingProposer agreement;
    private final RingOperator operator;
    private final PlanSurvey plans;
    private final JoinQueue queue = new JoinQueue();
    private List<Cancellable> subscriptions = List.of();
    private Cancellable timer = () -> {};
    private boolean isBusy;
    private long yieldedEpoch;
    private long yieldedNanos;
    private String lastFailure = "";

    /** Written on the event loop, read by health checks. */
    private volatile List<Problem> problems = List.of();

    private Cancellable problemsExpiry = () -> {};

    public JoinLeader(RingFormation formation, RingMover mover, RingProposer agreement, RingOperator operator) {
        this.peers = formation.peers();
        this.formation = formation;
        this.mover = mover;
        this.agreement = agreement;
        this.operator = operator;
        plans = new PlanSurvey(peers, operator::plannedChanges);
    }

    public void start() {
        plans.start();
        subscriptions = List.of(
                peers.messenger()
                        .listen(
                                Set.of(Verb.JOIN_REQUEST),
                                (from, message) -> formation
                                        .ring()
                                        .ifPresent(ring -> onRequest(ring, from, (Joining.Request) message))),
                peers.runtime().problems().add(() -> problems));
    }

    public void close() {
        subscriptions.forEach(Cancellable::cancel);
        problemsExpiry.cancel();
        timer.cancel();
        plans.close();
    }

    private void onRequest(EvenRing ring, Sender from, Joining.Request request) {
        if (request.ringHash() != ring.hash()) {
            formation.compareWith(from.endpoint());
        }
        Optional<RingMember> applicant = peers.membership()
                .member(from.node())
                .filter(view -> view.status() == MemberStatus.UP && request.ringHash() == ring.hash())
                .map(MemberView::member)
                .filter(node -> node.storeId() == from.storeId() && node.generation() == request.generation())
                .map(Peers::asMember);
        Optional<String> objection =
                applicant.flatMap(node -> Target.objectionToJoin(ring.value().layout(), node)
                        .or(() -> peers.takenAddress(ring.value().layout(), List.of(new RingChange.Join(node)))));
        applicant.filter(node -> objection.isEmpty()).ifPresent(node -> queue.add(node, request, peers.now()));
        if (mover.leads(ring)) {
            Optional<String> obstacle = objection.or(() -> obstacle(ring.value()));
            if (obstacle.isEmpty() && !isBusy && !yieldsToHandover(ring)) {
                attempt(ring, queue.due(ring.hash(), peers.now()));
            }
            peers.messenger().send(from.endpoint(), new Joining.Reply(obstacle.orElse(lastFailure)));
            if (formation.isUnconfirmedSoleOwner(ring) && ring.movement().isEmpty()) {
                reportUnconfirmedCopy();
            }
        }
    }

    /** The problem lasts while nodes ask. A copy that has witnesses reports those instead. */
    private void reportUnconfirmedCopy() {
        problems = List.of(UNCONFIRMED_COPY);
        problemsExpiry.cancel();
        problemsExpiry = peers.after(RETRY_MILLIS, () -> problems = List.of());
    }

    /** A job would suspend the handover for which the stop of a disposable node waits. */
    private boolean yieldsToHandover(EvenRing ring) {
        if (yieldedEpoch != ring.settledEpoch()) {
            yieldedEpoch = ring.settledEpoch();
            yieldedNanos = peers.now();
        }
        return peers.millisSince(yieldedNanos) < YIELD_MILLIS
                && new Disposables(ring.agreed())
                        .all().stream()
                                .anyMatch(node -> new Leavers(ring.agreed()).include(node.node())
                                        && peers.isPresent(node.node(), node.storeId()));
    }

    private Optional<String> obstacle(RingValue ring) {
        if (ring.hasJob()) {
            return Optional.of(
                    "Another job must end first. Find it with kv:jobs, and resume or cancel it if it is paused.");
        }
        if (formation.votesOnlyOnRequest()) {
            return Optional.of(
                    peers.self() + " runs on a copied data directory that nothing has confirmed. Run kv:doctor there.");
        }
        return formation.standing() == RingState.Standing.CONFLICT
                ? Optional.of("The ring of " + peers.self() + " conflicts with another. Run kv:doctor there.")
                : Optional.empty();
    }

    private void attempt(EvenRing ring, List<RingMember> nodes) {
        if (nodes.isEmpty()) {
            lastFailure = "";
            return;
        }
        isBusy = true;
        mover.ask(ring);
        mover.ask(ring, nodes);
        Consumer<RingValue> versionsCheck = operator.askVersions(
                nodes.stream().<RingChange>map(RingChange.Join::new).toList());
        timer = peers.after(
                REPORTS_MILLIS,
                () -> plans.findObstacle(
                        obstacle -> obstacle.ifPresentOrElse(this::fail, () -> commit(ring, nodes, versionsCheck))));
    }

    /** A node that does not report its keyspaces could not stream them either, and would stall the job of the others. */
    private void commit(EvenRing ring, List<RingMember> nodes, Consumer<RingValue> versionsCheck) {
        List<RingMember> ready = nodes.stream()
                .filter(node -> mover.reportOf(ring.value(), node).isPresent())
                .toList();
        if (ready.isEmpty()) {
            fail("It does not report its keyspaces. Run kv:doctor on it.");
            return;
        }
        agreement.take(
                latest -> {
                    versionsCheck.accept(latest);
                    return joined(ring, peers.located(latest), ready);
                },
                Completion.of(
                        next -> {
                            LOG.info(
                                    "Job {} joins {} automatically.",
                                    next.epoch(),
                                    ready.stream().map(RingMember::node).toList());
                            lastFailure = "";
                            isBusy = false;
                        },
                        failure -> {
                            if (formation.latest().orElseThrow().epoch() > ring.epoch()) {
                                isBusy = false;
                            } else {
                                fail(String.valueOf(failure.getMessage()));
                            }
                        }));
    }

    private RingValue joined(EvenRing ring, RingValue latest, List<RingMember> nodes) {
        if (latest.epoch() != ring.epoch()) {
            throw new IllegalStateException("Another change of the ring came first. The join is tried again.");
        }
        List<RingChange> joins =
                nodes.stream().<RingChange>map(RingChange.Join::new).toList();
        RingOperator.checkRefusals(latest, joins, operator.widest(ring));
        List<RingMember> owners = Progress.concerned(latest);
        if (!Majority.among(owners, owner -> mover.reportOf(latest, owner).isPresent())) {
            throw new IllegalStateException(
                    "No majority of the members has reported its keyspaces. Start those that kv:status shows as down.");
        }
        return RingSteps.committed(latest, joins);
    }

    private void fail(String why) {
        lastFailure = why;
        timer = peers.after(RETRY_MILLIS, () -> isBusy = false);
    }
}
