package io.annulus.replication.consensus.lease;

import io.annulus.api.Lease;
import io.annulus.api.Leases;
import io.annulus.api.LimitExceededException;
import io.annulus.api.OverloadedException;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.api.UnavailableException;
import io.annulus.api.WrongTypeException;
import io.annulus.replication.node.client.StoreStage;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.InFlightOperation;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.WindowTurn;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.text.EscapedLog;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One call of {@link Leases#acquire}. Owned by the event loop. */
final class Acquisition extends InFlightOperation {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Acquisition.class));
    private static final int LOOKS = 8;
    private static final int MOST_BRIEF_MILLIS = 250;

    /** For how long after its deadline it waits for a brief obstacle. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The ring's epoch, the monotonic time, and the end of the allowance, all from just before a claim was written. */
    private record Permit(long epoch, long askedNanos, long allowedNanos) {}

    private final LeaseKey key;
    private final NodeContext node;
    private final Claim claim;
    private final long deadlineNanos;
    private final long mostPauseNanos;
    private final LocalDelay delay;
    private final StoreStage<Optional<Lease>> stage;

    private boolean isFailing;
    private int briefMillis;
    private boolean isHeldBack;
    private boolean hasPlace;
    private boolean hasAttempted;
    private Optional<WindowTurn> turn = Optional.empty();
    private Cancellable timer = () -> {};
    private Cancellable faults = () -> {};

    /**
     * @param mostPauseNanos between two reads
     * @param delay began before the call waited for the event loop
     */
    Acquisition(
            LeaseKey key,
            Claim claim,
            long deadlineNanos,
            long mostPauseNanos,
            LocalDelay delay,
            StoreStage<Optional<Lease>> stage) {
        this.delay = delay;
        this.key = key;
        this.node = key.node();
        this.claim = claim;
        this.deadlineNanos = deadlineNanos;
        this.mostPauseNanos = mostPauseNanos;
        this.stage = stage;
    }

    void start() {
        hasPlace = key.leases().places().tryAcquire();
        if (!hasPlace) {
            fail(new LimitExceededException(
                    "This node already holds or waits for " + Leases.MOST
                            + " leases. Release some, or spread them over more nodes.",
                    Receipt.none(0)));
            return;
        }
        node.inFlight().begin(this);
        faults = node.loop()
                .onFault(fault -> stage.deliverFailure(new StoreClosedException(
                        "The node's event loop has stopped or is stuck. Use another node.", Receipt.none(0))));
        awaitTurn();
    }

    /** Thousands of first attempts at once would all time out. Renewals and releases never wait. */
    private void awaitTurn() {
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(key.registers().timeoutMillis());
        long now = node.now();
        turn = Optional.of(new WindowTurn(node, key.access().acquisitions(), 0, timeoutNanos, this::attempt));
        turn.get().take(now + Math.max(timeoutNanos / 2, deadlineNanos - now));
    }

    private void attempt(WindowTurn own) {
        if (!goesOn()) {
            return;
        }
        if (own.hasEnded()) {
            fail(tooBusy());
            return;
        }
        hasAttempted = true;
        delay.started();
        if (key.leases().isLikelyFree(key, claim)) {
            take(Stored.FREE);
        } else {
            look();
        }
    }

    private OverloadedException tooBusy() {
        return new OverloadedException(
                "Lease '" + key.name()
                        + "' was not acquired in time, because this node is too busy, for example with other leases. Retry later.",
                Receipt.none(0));
    }

    private void endTurn() {
        turn.ifPresent(own -> own.end(hasAttempted && briefMillis == 0));
    }

    @Override
    public void abandon() {
        timer.cancel();
        fail(Failures.stopping());
    }

    private void look() {
        if (!goesOn()) {
            return;
        }
        key.leases().doubt(key).ifPresentOrElse(this::holdBack, () -> key.read(Completion.of(this::saw, this::failed)));
    }

    /** Ends the acquisition if it was cancelled, its consumer is gone or the node drains. */
    private boolean goesOn() {
        if (stage.isDone()) {
            end();
            return false;
        }
        Optional<StoreClosedException> refusal = refusal();
        refusal.ifPresent(this::fail);
        return refusal.isEmpty();
    }

    private Optional<StoreClosedException> refusal() {
        if (key.access().isClosed()) {
            return Optional.of(key.access().gone());
        }
        return key.leases().isDraining() || node.isClosed()
                ? Optional.of(new StoreClosedException(
                        "The node is drained or stopping. The lease was not acquired. Use another node.",
                        Receipt.none(0)))
                : Optional.empty();
    }

    /** An own claim comes from a try with an unknown outcome. It is written again, because it is not known how old it is. */
    private void saw(Stored stored) {
        isFailing = false;
        key.watch().ifPresent(watch -> watch.saw(stored));
        if (!goesOn()) {
            return;
        }
        if (stored.claim().isEmpty() || stored.isOf(claim)) {
            take(stored);
            return;
        }
        long watchedNanos = key.leases().observations().unchangedSince(key, stored, node.now());
        long eighth = stored.claim().get().durationNanos() / LOOKS;
        long leftNanos = watchedNanos + (LOOKS + 1) * eighth - node.now();
        if (leftNanos <= 0) {
            take(stored);
        } else if (!lookAgain(Math.min(eighth, leftNanos))) {
            end();
            stage.deliver(Optional.empty());
        }
    }

    private void take(Stored seen) {
        if (!goesOn()) {
            return;
        }
        Optional<Obstacle> obstacle = key.leases().obstacle(key, claim);
        if (obstacle.isPresent()) {
            waitOut(obstacle.get(), seen);
            return;
        }
        Permit permit = new Permit(node.ring().epoch(), node.now(), key.leases().allowedUntil(key));
        key.replace(
                seen,
                Optional.of(claim),
                Completion.of(
                        stored -> {
                            if (!stored.isWritten()) {
                                saw(stored);
                            } else if (stored.claim().filter(Claim::isNew).isPresent()) {
                                // A later write of the same round hides the token.
                                look();
                            } else {
                                hold(stored, permit);
                            }
                        },
                        this::failed));
    }

    private void waitOut(Obstacle obstacle, Stored seen) {
        key.watch().ifPresent(watch -> watch.hindered(obstacle.why()));
        if (obstacle.isBrief() && node.now() - deadlineNanos < GRACE_NANOS) {
            briefMillis = Math.min(MOST_BRIEF_MILLIS, briefMillis + 1 + briefMillis / 4);
            if (briefMillis == MOST_BRIEF_MILLIS) {
                endTurn();
            }
            timer = node.after(briefMillis, () -> take(seen));
        } else if (obstacle.kind() == Obstacle.Kind.VOTERS) {
            fail(new UnavailableException(obstacle.why() + " The lease was not acquired.", Receipt.none(0)));
        } else {
            holdBack(obstacle);
        }
    }

    private void holdBack(Obstacle obstacle) {
        key.watch().ifPresent(watch -> watch.hindered(obstacle.why()));
        if (!isHeldBack && key.leases().mayWarn()) {
            isHeldBack = true;
            LOG.warn("Lease '{}' cannot be acquired yet. {}", key.name(), obstacle.why());
        }
        if (!lookAgain(mostPauseNanos)) {
            end();
            stage.deliver(Optional.empty());
        }
    }

    private void hold(Stored stored, Permit permit) {

        HeldLease lease = new HeldLease(key, stored, permit.epoch());
        if (!key.leases().add(lease)) {
            saw(stored);
            return;
        }
        // The lease takes over the place.
        boolean passesPlace = hasPlace;
        hasPlace = false;
        end();
        lease.start(permit.askedNanos(), permit.allowedNanos(), passesPlace);
        if (!goesOn()) {
            lease.release();
            return;
        }
        stage.whenComplete((delivered, cancelled) -> {
            if (cancelled != null) {
                lease.release();
            }
        });
        stage.deliver(Optional.of(lease));
    }

    private void failed(Throwable cause) {
        key.watch().ifPresent(watch -> watch.hindered(cause.getMessage()));
        if (cause instanceof WrongTypeException || cause instanceof StoreClosedException) {
            fail(cause);
        } else if (key.leases().refusesNewHolders()) {
            // Owners on copied directories also refuse a claim that is only being moved.
            holdBack(NodeLeases.COPIED);
        } else if (!lookAgain(claim.durationNanos() / LOOKS)) {
            fail(cause instanceof UnavailableException && delay.dominates() ? tooBusy() : cause);
        } else if (!isFailing) {
            isFailing = true;
            LOG.warn("Acquiring lease '{}' failed, and is tried again: {}", key.name(), cause.getMessage());
        }
    }

    private boolean lookAgain(long pauseNanos) {
        endTurn();
        delay.rests();
        long leftNanos = deadlineNanos - node.now();
        if (leftNanos > 0 && !node.isClosed()) {
            timer = node.loop().schedule(Math.min(Math.min(pauseNanos, mostPauseNanos), leftNanos), this::look);
        }
        return leftNanos > 0;
    }

    private void fail(Throwable cause) {
        end();
        stage.deliverFailure(cause);
    }

    private void end() {
        if (hasPlace) {
            hasPlace = false;
            key.leases().places().release();
        }
        endTurn();
        delay.ended();
        faults.cancel();
        node.inFlight().ended(this);
    }
}
