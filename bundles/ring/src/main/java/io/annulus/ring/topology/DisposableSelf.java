package io.annulus.ring.topology;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.ring.DisposableConfig;
import io.annulus.ring.service.RingFormation;
import io.annulus.ring.service.RingProposer;
import io.annulus.ring.state.DisposalSteps;
import io.annulus.ring.state.EmptyStart;
import io.annulus.ring.state.EvenRing;
import io.annulus.ring.state.RingPeers;
import io.annulus.ring.state.RingSteps;
import io.annulus.ring.state.RingValue;
import io.annulus.spi.directory.MembershipRecord;
import io.annulus.spi.metadata.Disposables;
import io.annulus.spi.metadata.Leavers;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.text.EscapedLog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this node's entry among the {@link Disposables} in line with its settings, and takes it out of the ring when it stops. Owned by the event loop. */
public final class DisposableSelf {

    static final String PROBLEM = "disposable";

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(DisposableSelf.class));
    private static final long STOP_LOOK_MILLIS = 100;

    private final RingPeers peers;
    private final RingFormation formation;
    private final RingProposer agreement;
    private final MembershipRecord record;
    private final DisposableConfig config;
    private final DisposableFounder founder;
    private final RivalRings rivals;
    private final RingSize size;
    private final boolean mayListOthers;
    private final CompletableFuture<Boolean> handedOver = new CompletableFuture<>();
    private List<Cancellable> reporting = List.of();
    private Cancellable timer = () -> {};
    private Optional<String> notice = Optional.empty();

    /** Whether this node was a leaver at the last look. */
    private boolean wasLeaver;

    /** Whether the owners have confirmed all its records and hints since the ring last named it. */
    private boolean isConfirmed;

    /** Written on the event loop, read by health checks. */
    private volatile List<Problem> problems = List.of();

    /** Likewise. */
    private volatile boolean isStopping;

    public DisposableSelf(
            RingFormation formation,
            RingProposer agreement,
            StorageEngine storage,
            DisposableConfig config,
            NodeSettings settings) {
        mayListOthers = !settings.seeds().stream().allMatch(settings.endpoint()::equals);
        this.peers = formation.peers();
        this.formation = formation;
        this.agreement = agreement;
        this.record = new MembershipRecord(peers.self(), storage);
        this.config = config;
        founder = new DisposableFounder(formation, config);
        rivals = new RivalRings(formation);
        size = new RingSize(config);
    }

    /** Call it before the formation starts. */
    public void start() {
        founder.start();
        if (config.isOn()) {
            rivals.start();
        }
        reporting = List.of(
                peers.runtime().problems().add(() -> problems),
                peers.runtime()
                        .problems()
                        .addWaits(() ->
                                isStopping ? List.of("the node is handing over its data before it stops") : List.of()));
    }

    public void close() {
        founder.close();
        rivals.close();
        reporting.forEach(Cancellable::cancel);
        timer.cancel();
        handedOver.complete(false);
    }

    /** A node asks to join only under a ring that may remove it again. */
    boolean mayJoin(EvenRing ring) {
        return !isStopping && new Disposables(ring.agreed()).include(storeId());
    }

    /** Call it once a second. */
    public void tick() {
        formation.ring().filter(any -> config.isOn()).ifPresent(rivals::round);
        if (isStopping) {
            return;
        }
        formation
                .ring()
                .filter(this::mayPropose)
                .ifPresent(ring -> declare(
                        ring, config.isOn() && (peers.membership().self().weight() > 0 || isNamed(ring))));
        if (config.isOn()) {
            founder.round();
            formation.ring().ifPresent(this::report);
        }
    }

    private void report(EvenRing ring) {
        Optional<String> latest = EmptyStart.notice(ring.agreed());
        latest.filter(any -> !latest.equals(notice) && ring.value().ended().isEmpty())
                .ifPresent(LOG::warn);
        notice = latest;
        size.round(ring.value());
        Optional<String> trouble = rivals.obstacle()
                .or(formation::foreignWarning)
                .or(() -> founder.obstacle()
                        .map(why -> "No member of the ring is running. The cluster starts empty unless one returns. "
                                + why))
                .or(() -> size.warning().filter(any -> !DisposalSteps.hasLastingOwner(ring.value())));
        problems = trouble.map(text -> Problem.degraded(PROBLEM, text)).stream().toList();
    }

    /** See {@link io.annulus.ring.NodeRing#handOver}. Any thread. */
    public CompletableFuture<Boolean> handOver() {
        if (!config.isOn()) {
            return CompletableFuture.completedFuture(false);
        }
        peers.loop().execute(() -> {
            if (!isStopping && !handedOver.isDone()) {
                isStopping = true;
                founder.close();
                if (awaitsSuccessor()) {
                    LOG.info(
                            "This node is the only member, and waits up to {} s for a successor.",
                            config.stopSeconds());
                }
                look(peers.now());
            }
        });
        return handedOver;
    }

    private void look(long startNanos) {
        Optional<EvenRing> ring = formation.ring();
        ring.ifPresent(this::followHandover);
        boolean isLate = peers.millisSince(startNanos) >= TimeUnit.SECONDS.toMillis(config.stopSeconds());
        if (ring.isEmpty()
                || !holdsData(ring.get())
                        && (!peers.hasMajorityOf(ring.get().voters())
                                || !new Disposables(ring.get().agreed()).include(storeId()))) {
            LOG.info("This node is outside the ring and has nothing left to hand over.");
            handedOver.complete(true);
        } else if (!mayPropose(ring.get()) && !rivals.isAsking()) {
            giveUp("it cannot change the ring. " + formation.state().explanation());
        } else if (isLate ? isOnlyOwner(ring.get()) : isAlone(ring.get()) && !awaitsSuccessor()) {
            giveUp("it is the last member. The cluster's data exists only in its data directory.");
        } else if (isLate) {
            giveUp(
                    config.stopSeconds()
                            + " s have passed. Check kv:jobs on another member, and raise disposable.stop.seconds if the data needs longer.");
        } else {
            timer = peers.after(STOP_LOOK_MILLIS, () -> look(startNanos));
            ring.filter(this::mayPropose).ifPresent(this::leave);
        }
    }

    /** A leaver takes itself off the list when it is done. Members that give it up delete its entry too. */
    private void followHandover(EvenRing ring) {
        boolean isLeaver = new Leavers(ring.agreed()).include(peers.self());
        boolean hasEntry = new Disposables(ring.agreed()).include(storeId());
        isConfirmed = !isNamed(ring) && !isLeaver && (isConfirmed || wasLeaver && hasEntry);
        wasLeaver = isLeaver && !isNamed(ring);
    }

    private void giveUp(String why) {
        LOG.warn("This node stops without a complete handover, because {}", why);
        handedOver.complete(false);
    }

    /** The vote that deletes the entry also voids a request to join that is still in flight. */
    private void leave(EvenRing ring) {
        declare(ring, holdsData(ring));
        if (!wasLeaver && !isNamed(ring) && holdsData(ring) && formation.standing() == RingState.Standing.CLIENT) {
            vote(
                    ring,
                    value -> RingSteps.agreed(
                            value, new Leavers(value.agreed()).with(peers.self(), ring.settledEpoch())));
        }
        RingChange leave = new RingChange.Leave(peers.self());
        if (!isNamed(ring) || DisposalSteps.pending(ring.value()).anyMatch(leave::equals)) {
            return;
        }
        List<RingMember> last = ring.value().last().members();
        if (last.stream().anyMatch(member -> member.storeId() == storeId())
                && (ring.members().stream().noneMatch(peers::isSelf)
                        || last.stream().anyMatch(this::isOtherOwner))) {
            vote(ring, value -> DisposalSteps.committed(value, List.of(leave)));
        }
    }

    private void declare(EvenRing ring, boolean isDisposable) {
        Disposables disposables = new Disposables(ring.agreed());
        Optional<Disposables.Entry> wanted = Optional.of(
                        new Disposables.Entry(peers.self(), storeId(), config.graceSeconds()))
                .filter(any -> isDisposable);
        if (!wanted.equals(disposables.find(storeId()))) {
            vote(ring, value -> {
                Disposables before = new Disposables(value.agreed());
                return RingSteps.agreed(value, wanted.map(before::with).orElseGet(() -> before.without(storeId())));
            });
        }
    }

    private void vote(EvenRing ring, UnaryOperator<RingValue> step) {
        agreement.reconcile("this disposable node", ring, step, () -> {});
    }

    private boolean mayPropose(EvenRing ring) {
        return FeatureLevel.mayServe(ring.featureLevel())
                && formation.standing() != RingState.Standing.CONFLICT
                && !formation.isUnconfirmedSoleOwner(ring);
    }

    /** A member that is amnesiac, or was removed in its absence, may have the only copy of a write. */
    private boolean holdsData(EvenRing ring) {
        return isNamed(ring) || wasLeaver || !isConfirmed && record.wasOwner();
    }

    private boolean isNamed(EvenRing ring) {
        return DisposalSteps.named(ring.value()).anyMatch(member -> member.storeId() == storeId());
    }

    /** The last owner stays for the nodes that still need its vote to leave, and for those that are about to join or may return. */
    private boolean isAlone(EvenRing ring) {
        return DisposalSteps.named(ring.value()).noneMatch(this::isOtherOwner)
                && new Disposables(ring.agreed()).all().stream().allMatch(entry -> entry.storeId() == storeId());
    }

    /** An orchestrator may start the successor only when the stop begins. */
    private boolean awaitsSuccessor() {
        return size.isSettledAtOne() && mayListOthers;
    }

    /** A successor that is still joining has no whole copy. */
    private boolean isOnlyOwner(EvenRing ring) {
        return DisposalSteps.owners(ring.value()).noneMatch(this::isOtherOwner);
    }

    private boolean isOtherOwner(RingMember member) {
        return member.weight() > 0 && member.storeId() != storeId();
    }

    private long storeId() {
        return formation.directoryCheck().storeId();
    }
}
