package io.annulus.replication.lease;

import io.annulus.api.Lease;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Completion;
import io.annulus.replication.client.StoreStage;
import io.annulus.replication.context.Failures;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.context.Underway;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A lease on its holder's node. The methods of {@link Lease} may be called by any thread; all else belongs to the event loop. */
final class HeldLease extends Underway implements Lease {
    private static final int RENEWALS = 3;
    private static final int RETRIES = 12;

    private final LeaseKey key;
    private final NodeContext node;
    private final Claim claim;
    private final StoreStage<Lease> lost;
    private final AtomicBoolean isOver = new AtomicBoolean();

    /** Written by the event loop, read by any thread. */
    private volatile long validUntilNanos;

    private long version;
    private boolean isKeptAlive;
    private boolean hasPlace;
    private Cancellable expiry = () -> {};
    private Cancellable renewal = () -> {};
    private Cancellable faults = () -> {};

    HeldLease(LeaseKey key, Claim claim, long version) {
        this.key = key;
        this.node = key.node();
        this.claim = claim;
        this.version = version;
        this.lost = key.newStage();
    }

    /** The duration counts from before the request, so it ends before any contender's wait. */
    void start(long askedNanos, boolean ownsPlace) {
        hasPlace = ownsPlace;
        validUntilNanos = askedNanos + claim.durationNanos();
        node.begin(this);
        // A dead or stuck loop neither renews the lease nor notices its expiry.
        faults = node.loop().onFault(fault -> reportLoss());
        watchExpiry();
    }

    @Override
    public long token() {
        return claim.token();
    }

    @Override
    public boolean isValid() {
        return !isOver.get() && validUntilNanos - node.now() > 0;
    }

    @Override
    public CompletionStage<Boolean> renew() {
        return onLoop(this::extend);
    }

    @Override
    public void keepAlive() {
        node.loop().execute(() -> {
            if (!isKeptAlive) {
                isKeptAlive = true;
                renewInTime();
            }
        });
    }

    @Override
    public CompletionStage<Boolean> release() {
        isOver.set(true);
        return onLoop(done -> {
            end();
            remove(done);
        });
    }

    @Override
    public CompletionStage<Lease> lost() {
        return lost;
    }

    @Override
    public void abandon() {
        lose();
    }

    private void renewInTime() {
        long dueNanos = validUntilNanos - claim.durationNanos() + claim.durationNanos() / RENEWALS;
        renewal = node.at(
                dueNanos,
                () -> extend(Completion.of(
                        isHeld -> {
                            if (isHeld) {
                                renewInTime();
                            }
                        },
                        failure -> node.loop().schedule(claim.durationNanos() / RETRIES, this::renewInTime))));
    }

    /** A refusal that shows this lease's claim comes from another renewal, whose version is then used. */
    private void extend(Completion<Boolean> done) {
        if (!isValid()) {
            lose();
            done.onResult(false);
            return;
        }
        long askedNanos = node.now();
        key.replace(
                version,
                Optional.of(claim),
                Completion.of(
                        stored -> {
                            if (!stored.isOf(claim) || !isValid()) {
                                lose();
                                done.onResult(false);
                                return;
                            }
                            version = Math.max(version, stored.version());
                            if (stored.isWritten()) {
                                validUntilNanos += Math.max(0, askedNanos + claim.durationNanos() - validUntilNanos);
                                done.onResult(true);
                            } else {
                                extend(done);
                            }
                        },
                        done::onFailure));
    }

    private void remove(Completion<Boolean> done) {
        key.replace(
                version,
                Optional.empty(),
                Completion.of(
                        stored -> {
                            if (stored.isOf(claim)) {
                                version = stored.version();
                                remove(done);
                            } else {
                                done.onResult(stored.isWritten());
                            }
                        },
                        done::onFailure));
    }

    private void watchExpiry() {
        if (isValid()) {
            expiry = node.at(validUntilNanos, this::watchExpiry);
        } else {
            lose();
        }
    }

    private void lose() {
        end();
        reportLoss();
    }

    /** Any thread. */
    private void reportLoss() {
        if (!isOver.getAndSet(true)) {
            lost.deliver(this);
        }
    }

    private void end() {
        if (hasPlace) {
            hasPlace = false;
            key.places().release();
        }
        expiry.cancel();
        renewal.cancel();
        faults.cancel();
        node.ended(this);
    }

    private CompletionStage<Boolean> onLoop(Consumer<Completion<Boolean>> task) {
        StoreStage<Boolean> stage = key.newStage();
        if (!node.loop().tryExecute(() -> task.accept(Completion.of(stage::deliver, stage::deliverFailure)))) {
            stage.completeExceptionally(Failures.notQueued(node.loop(), 0));
        }
        return stage;
    }
}
