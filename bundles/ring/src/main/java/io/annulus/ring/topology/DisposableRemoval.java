package io.annulus.ring.topology;

import static io.annulus.ring.state.DisposalSteps.WRITTEN_OFF;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.ring.service.RingFormation;
import io.annulus.ring.service.RingProposer;
import io.annulus.ring.state.DisposalSteps;
import io.annulus.ring.state.EvenRing;
import io.annulus.ring.state.RingPeers;
import io.annulus.ring.state.RingSteps;
import io.annulus.ring.state.RingValue;
import io.annulus.spi.health.LossAdvice;
import io.annulus.spi.metadata.Disposables;
import io.annulus.spi.metadata.ForeignHolders;
import io.annulus.spi.metadata.Leavers;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.text.EscapedLog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes the {@link Disposables} that have gone. Every node counts their absence, and the voter that leads jobs proposes. Owned by the event loop. */
public final class DisposableRemoval {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(DisposableRemoval.class));

    /** The grace time of a node that owns nothing yet, has a successor under its name, or holds up another's stop. */
    private static final int URGENT_SECONDS = 2;

    private final RingPeers peers;
    private final RingFormation formation;
    private final RingMover mover;
    private final RingProposer agreement;
    private final ListedInstances instances;
    private Map<Disposables.Entry, Integer> absentSeconds = Map.of();
    private Cancellable reporting = () -> {};

    /** Written on the event loop, read by health checks. */
    private volatile List<Problem> problems = List.of();

    public DisposableRemoval(RingFormation formation, RingMover mover, RingProposer agreement) {
        this.peers = formation.peers();
        this.formation = formation;
        this.mover = mover;
        this.agreement = agreement;
        instances = new ListedInstances(peers);
    }

    public void start() {
        reporting = peers.runtime().problems().add(() -> problems);
    }

    public void close() {
        reporting.cancel();
    }

    /** Call it once a second. It counts calls instead of time, so a pause of this node uses up no grace time. */
    public void tick(EvenRing ring) {
        count(ring);
        List<RingMember> due = absentSeconds.entrySet().stream()
                .flatMap(absent -> memberOf(ring, absent.getKey())
                        .filter(member -> !ring.isDead(member)
                                && absent.getValue()
                                        > (isUrgent(ring, member)
                                                ? URGENT_SECONDS
                                                : absent.getKey().graceSeconds()))
                        .stream())
                .toList();
        Set<Long> needed = due.isEmpty() ? Set.of() : DisposalSteps.withoutMajority(ring, peers::isPresent);
        Map<Boolean, List<NodeId>> byNeed = due.stream()
                .collect(Collectors.partitioningBy(
                        member -> needed.contains(member.storeId()),
                        Collectors.mapping(RingMember::node, Collectors.toList())));
        report(ring, byNeed.get(true));
        if (formation.isUnconfirmedSoleOwner(ring) || formation.standing() == RingState.Standing.CONFLICT) {
            return;
        }
        if (byNeed.get(false).isEmpty()) {
            tidy(ring);
        } else if (mover.leads(ring)) {
            List<RingChange> removals = byNeed.get(false).stream()
                    .<RingChange>map(RingChange.Remove::new)
                    .toList();
            vote(
                    ring,
                    value -> DisposalSteps.committed(value, removals),
                    () -> LOG.warn(
                            "Removing the disposable members {}, which have gone without a handover.",
                            byNeed.get(false)));
        }
    }

    private void report(EvenRing ring, List<NodeId> needed) {
        if (needed.isEmpty()) {
            problems = List.of();
            return;
        }
        Problem problem = Problem.degraded(
                DisposableSelf.PROBLEM,
                "The disposable members " + needed
                        + " are down, and are not removed because some arcs have no majority without them. Start them, or fix the network. "
                        + LossAdvice.of(ring, peers.membership().members()).text());
        if (!problems.contains(problem)) {
            LOG.warn(problem.message());
        }
        problems = List.of(problem);
    }

    /** A node that sees no majority may itself be cut off, so its count begins again. */
    private void count(EvenRing ring) {
        Map<Disposables.Entry, Integer> next = new LinkedHashMap<>();
        for (Disposables.Entry entry : new Disposables(ring.agreed()).all()) {
            if (!peers.isPresent(entry.node(), entry.storeId())) {
                next.put(entry, absentSeconds.getOrDefault(entry, 0) + 1);
            }
        }
        absentSeconds = next.isEmpty() || peers.hasMajorityOf(ring.voters()) ? next : Map.of();
    }

    private static Optional<RingMember> memberOf(EvenRing ring, Disposables.Entry entry) {
        return DisposalSteps.named(ring.value())
                .filter(member -> member.storeId() == entry.storeId())
                .findFirst();
    }

    private boolean isUrgent(EvenRing ring, RingMember member) {
        return !ring.members().contains(member) || peers.isReachable(member) || holdsUpStop(ring);
    }

    /** If only leavers would remain, the absent node is the one that they must hand over to. */
    private boolean holdsUpStop(EvenRing ring) {
        return DisposalSteps.hasLeave(ring.value())
                && ring.value().last().members().stream()
                        .anyMatch(member -> member.weight() > 0 && peers.isPresent(member));
    }

    private void tidy(EvenRing ring) {
        List<Disposables.Entry> gone = absentSeconds.keySet().stream()
                .filter(entry -> absentSeconds.get(entry) > entry.graceSeconds()
                        && memberOf(ring, entry).isEmpty())
                .toList();
        if (!gone.isEmpty() && mover.leads(ring)) {
            vote(
                    ring,
                    value -> RingSteps.agreed(value, without(value.agreed(), gone)),
                    () -> LOG.debug("Deleted the entries of {}.", gone));
        } else if (areWrittenOffStopped(ring)) {
            vote(
                    ring,
                    value -> RingSteps.agreed(
                            value, new ForeignHolders(WRITTEN_OFF.withoutAny(value.agreed())).withoutLostVoters()),
                    () -> LOG.info("The members that kv:recover gave up no longer run."));
        }
    }

    private static AgreedValues without(AgreedValues agreed, List<Disposables.Entry> gone) {
        AgreedValues values = agreed;
        for (Disposables.Entry entry : gone) {
            values = new Disposables(values).without(entry.storeId());
            // Leavers are listed by name, which a successor may have taken.
            if (new Disposables(values)
                    .all().stream().noneMatch(other -> other.node().equals(entry.node()))) {
                values = new Leavers(values).without(entry.node());
            }
        }
        return values;
    }

    /** They might still renew leases among themselves, unless every instance that the seeds list uses this ring. Only a disposable node has such seeds. */
    private boolean areWrittenOffStopped(EvenRing ring) {
        if (WRITTEN_OFF.ids(ring.agreed()).isEmpty() || !ring.value().dead().isEmpty()) {
            return false;
        }
        if (!new ForeignHolders(ring.agreed()).includeLostVoters()) {
            return mover.leads(ring);
        }
        return new Disposables(ring.agreed()).include(formation.directoryCheck().storeId()) && instances.allUse(ring);
    }

    private void vote(EvenRing ring, UnaryOperator<RingValue> step, Runnable agreed) {
        agreement.reconcile("absent disposable nodes", ring, step, agreed);
    }
}
