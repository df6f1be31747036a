package io.annulus.ring.service;

import io.annulus.api.admin.UpgradeStatus;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.ring.history.witness.DirectoryGuard;
import io.annulus.ring.state.EvenRing;
import io.annulus.ring.state.RingValue;
import io.annulus.spi.directory.DirectoryCheck;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Amendment;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.ring.RingService;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.text.EscapedLog;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ring as the other bundles see it. It hides a ring below feature level 4, so that the node serves no keyspace, replica request, job or link
 * under it, and has the voters raise that level. See "Feature levels" in docs/design/ring.md. Owned by the event loop.
 */
public final class LevelGate implements RingService {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(LevelGate.class));

    private static final String UNCONFIRMED_COPY =
            "This node is the only member and runs on a copied data directory, and the ring may have grown since the copy."
                    + " If no newer state of the directory exists, run kv:upgrade --commit.";

    private final RingFormation formation;
    private final RingProposer agreement;
    private final Upgrade upgrade;
    private final RestoreVote restore;
    private final List<Consumer<RingState>> listeners = new CopyOnWriteArrayList<>();
    private String obstacle = "";
    private boolean isRaising;
    private boolean isClosed;

    /** Written by the loop, read by any thread. */
    private volatile RingState state;

    public LevelGate(RingFormation formation, RingProposer agreement, Upgrade upgrade, RestoreVote restore) {
        this.formation = formation;
        this.agreement = agreement;
        this.upgrade = upgrade;
        this.restore = restore;
        state = formation.state();
        formation.listen(any -> publish());
    }

    /** Refuses a vote for a ring that would still be below the gate. */
    static void check(RingValue next) {
        if (!FeatureLevel.mayServe(next.level())) {
            throw new IllegalStateException("The ring cannot change while it is at feature level " + next.level()
                    + ". Nothing was changed. Run kv:upgrade to see why the level has not risen.");
        }
    }

    /** Call it once a second. */
    public void tick() {
        if (!isRaising && awaitsRaise()) {
            isRaising = true;
            upgrade.status(Completion.of(this::raise, this::onFailure));
        }
    }

    public void close() {
        isClosed = true;
    }

    private void raise(UpgradeStatus status) {
        EvenRing ring = formation.ring().orElseThrow();
        if (isClosed || FeatureLevel.mayServe(ring.featureLevel())) {
            endAttempt("");
        } else if (!status.obstacles().isEmpty()) {
            endAttempt(String.join(" ", status.obstacles()));
        } else if (formation.isUnconfirmedSoleOwner(ring)) {
            endAttempt(UNCONFIRMED_COPY);
        } else if (!mayPropose(ring)) {
            endAttempt("A voter raises it. If none does, run kv:upgrade --commit.");
        } else {
            agreement.take(
                    value -> raised(value, status),
                    Completion.of(
                            next -> {
                                LOG.info(
                                        "The feature level was raised from {} to {}.",
                                        ring.featureLevel(),
                                        next.level());
                                endAttempt("");
                            },
                            this::onFailure));
        }
    }

    /** The step from level 4 on is the operator's. */
    private RingValue raised(RingValue ring, UpgradeStatus status) {
        if (FeatureLevel.mayServe(ring.level())) {
            throw new IllegalStateException("Another voter was first.");
        }
        return upgrade.raised(ring, status.supported(), false);
    }

    /** The vote also records a pending restore, and so ends the conflict with a ring that the restore discards. */
    private boolean mayPropose(EvenRing ring) {
        DirectoryGuard directory = formation.directoryCheck();
        return ring.value().voters().names(formation.peers().self())
                && !directory.isMoved()
                && !directory.isChecking()
                && (formation.standing() != Standing.CONFLICT || directory.isRestorePending());
    }

    private void onFailure(Throwable failure) {
        endAttempt("The last vote failed: " + failure.getMessage());
    }

    private void endAttempt(String why) {
        isRaising = false;
        obstacle = why;
        if (!isClosed) {
            publish();
        }
    }

    private void publish() {
        RingState found = formation.state();
        RingState next = found.ring()
                .filter(ring -> !FeatureLevel.mayServe(ring.featureLevel()))
                .map(ring -> hiding(ring, found))
                .orElse(found);
        if (!next.equals(state)) {
            state = next;
            listeners.forEach(listener -> listener.accept(next));
        }
    }

    /** A ring never disappears, so a node that follows a restore of old snapshots keeps its last one, as a conflict. */
    private RingState hiding(Ring ring, RingState found) {
        boolean hasTrouble = found.standing() == Standing.AMNESIAC || found.standing() == Standing.CONFLICT;
        String explanation = "The ring is at feature level " + ring.featureLevel()
                + ", and this node serves nothing below level 4. The level rises by itself after a full stop, once every"
                + " node runs this version. " + obstacle + (hasTrouble ? " " + found.explanation() : "");
        return new RingState(
                state.ring(), state.ring().isEmpty() ? Standing.FORMING : Standing.CONFLICT, explanation.strip());
    }

    @Override
    public RingState state() {
        return state;
    }

    @Override
    public boolean awaitsRaise() {
        return formation
                .ring()
                .filter(ring -> !FeatureLevel.mayServe(ring.featureLevel()))
                .isPresent();
    }

    @Override
    public Cancellable listen(Consumer<RingState> listener) {
        listeners.add(Objects.requireNonNull(listener, "listener"));
        return () -> listeners.remove(listener);
    }

    @Override
    public void askFor(Endpoint node) {
        formation.askFor(node);
    }

    @Override
    public DirectoryCheck directoryCheck() {
        return formation.directoryCheck();
    }

    @Override
    public void agree(Function<Ring, AgreedValues> change, Completion<Ring> completion) {
        amend(before -> Amendment.of(change.apply(before)), completion);
    }

    @Override
    public void amend(Function<Ring, Amendment> change, Completion<Ring> completion) {
        agreement.change(change, completion);
    }

    @Override
    public void recordRestore(long copiedEpoch, long openedMillis) {
        restore.recordRestore(copiedEpoch, openedMillis);
    }

    @Override
    public Cancellable foundWith(Supplier<AgreedValues> values) {
        return formation.foundWith(values);
    }

    @Override
    public boolean votesOnlyOnRequest() {
        return formation.votesOnlyOnRequest();
    }
}
