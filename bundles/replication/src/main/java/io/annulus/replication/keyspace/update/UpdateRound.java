package io.annulus.replication.keyspace.update;

import io.annulus.api.AnnulusException;
import io.annulus.api.Expiry;
import io.annulus.api.OverloadedException;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteResult;
import io.annulus.replication.node.context.Contention;
import io.annulus.replication.node.context.InFlightOperation;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.Lifetime;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.quorum.write.StaleUpdateException;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One read and one write for one or more updates of a key, which are repeated if another write came first. The round holds the key in the
 * {@link KeyOrder}, unless a function blocks. Owned by the event loop.
 */
final class UpdateRound extends InFlightOperation {

    /** A function that two checks in a row find running has blocked. */
    private static final int CHECK_MILLIS = 50;

    /** A turn lasts this long, plus a multiple of what the last read and its functions took. */
    private static final int LEAST_TURN_MILLIS = 50;

    private static final int TURN_FACTOR = 3;

    private final UpdateStore store;
    private final KeyspaceState keyspace;
    private final UpdateRequest request;
    private final NodeContext node;
    private final KeyOrder.Hold hold;
    private List<PendingUpdate> members;
    private Optional<byte[]> unseen = Optional.empty();
    private long readNanos;
    private Optional<Cancellable> reading = Optional.empty();
    private UpdateStore.Basis basis;
    private FunctionChain chain;
    private Optional<PendingUpdate> lastSeenRunning = Optional.empty();

    UpdateRound(
            UpdateStore store,
            KeyspaceState keyspace,
            UpdateRequest request,
            KeyOrder.Hold hold,
            List<PendingUpdate> members) {
        this.store = store;
        this.keyspace = keyspace;
        this.request = request;
        this.node = request.caller().node();
        this.hold = hold;
        this.members = members;
    }

    /** All members were called before, so the read sees every write that their own reads would have seen. */
    void read() {
        readNanos = node.now();
        awaitRead(members.get(members.size() - 1).leftMillis() * 3 / 4);
        store.read(keyspace, request, unseen, Completion.of(this::onRead, this::onReadFailed));
    }

    /** A put needs fewer owners than a read, so this round gives way to one that is running out of time. */
    private void awaitRead(long millis) {
        reading = Optional.of(node.after(Math.max(CHECK_MILLIS, millis), () -> {
            if (hold.isReleased()) {
                return;
            }
            if (hold.delaysAWrite(request.timeoutMillis() / 4)) {
                onReadFailed(new UnavailableException(
                        "The key could not be read in " + node.millisSince(readNanos)
                                + " ms, and a later write was waiting for it. The update was not applied."
                                + " Check the key's owners with kv:status, and retry.",
                        Receipt.none(0)));
            } else {
                awaitRead(0);
            }
        }));
    }

    /** Returns false if the round has given up the read. */
    private boolean endRead() {
        boolean isAwaited = reading.isPresent();
        reading.ifPresent(Cancellable::cancel);
        reading = Optional.empty();
        return isAwaited;
    }

    private void onReadFailed(Throwable cause) {
        if (endRead()) {
            fail(members, List.of(), cause);
        }
    }

    /** The node closes while the functions run. */
    @Override
    public void abandon() {
        giveUp(new StoreClosedException(
                "The node is stopping. The update was not applied; use another node.", Receipt.none(0)));
    }

    private void onRead(UpdateStore.Basis found) {
        if (!endRead()) {
            return;
        }
        basis = found;
        chain = new FunctionChain(request.caller(), found.read().result(), members, this::onApplied);
        lastSeenRunning = Optional.empty();
        node.inFlight().begin(this, CHECK_MILLIS, this::check);
        request.caller().access().callbacks().execute(chain);
    }

    /** Other writes of the key do not wait for a function that blocks, because it may wait for them. */
    private void check() {
        Optional<PendingUpdate> running = chain.running();
        boolean isStarved =
                running.isEmpty() && request.caller().access().callbacks().isStarved();
        if (isStarved && node.millisSince(readNanos) > request.timeoutMillis()) {
            giveUp(new OverloadedException(
                    "No callback thread was free to run the update's function within " + request.timeoutMillis()
                            + " ms. The update was not applied. Unblock the callbacks, and retry.",
                    Receipt.none(0)));
            return;
        }
        node.inFlight().begin(this, CHECK_MILLIS, this::check);
        if (isStarved) {
            hold.release(List.of());
        } else if (running.isPresent() && running.equals(lastSeenRunning)) {
            List<PendingUpdate> others = chain.cut();
            members =
                    members.stream().filter(update -> !others.contains(update)).toList();
            release(others);
        }
        lastSeenRunning = running;
    }

    private void giveUp(AnnulusException cause) {
        if (node.inFlight().ended(this)) {
            chain.cut();
            fail(members, List.of(), cause);
        }
    }

    private void onApplied(FunctionChain.Result result) {
        if (!node.inFlight().ended(this)) {
            return;
        }
        if (result.applied().isEmpty()) {
            release(result.rest());
            return;
        }
        long turnMillis = LEAST_TURN_MILLIS + TURN_FACTOR * node.millisSince(readNanos);
        UpdateStore.Successor next = new UpdateStore.Successor(
                result.value(), lifetimeOf(result), unseen.isPresent(), (int) Math.min(Integer.MAX_VALUE, turnMillis));
        store.write(
                keyspace,
                request,
                basis,
                next,
                Completion.of(written -> onWritten(result, written), cause -> onWriteFailed(result, cause)));
    }

    /** The expiry that is kept is that of the read, because the value may have expired while the functions ran. */
    private Lifetime lifetimeOf(FunctionChain.Result result) {
        if (result.value().isEmpty()) {
            return Lifetime.UNLIMITED;
        }
        if (!request.lifetime().keeps()) {
            return request.lifetime();
        }
        return result.wasAbsent()
                ? new Lifetime(request.lifetime().ttlMillis(), Optional.empty())
                : new Lifetime(
                        0, Optional.of(basis.read().expiry().map(Expiry::at).orElse(Expiry.never())));
    }

    /** Only the last update gets the context of the write, because a put with it replaces results that the earlier callers have not seen. */
    private void onWritten(FunctionChain.Result result, WriteResult written) {
        WriteResult earlier = new WriteResult(
                written.dot(),
                written.siblings(),
                written.context().isNone()
                        ? written.context()
                        : basis.read().result().context(),
                written.discarded(),
                written.receipt(),
                written.timestamp());
        List<PendingUpdate> applied = result.applied();
        for (int i = 0; i < applied.size(); i++) {
            applied.get(i).completion().onResult(i == applied.size() - 1 ? written : earlier);
        }
        release(result.rest());
    }

    /** The value of one update can cause a refusal, so after a refused combined write each update tries its own. */
    private void onWriteFailed(FunctionChain.Result result, Throwable cause) {
        if (cause instanceof StaleUpdateException stale) {
            unseen = Optional.of(stale.outline());
            repeat(result);
        } else if (Contention.isRefusal(cause)) {
            repeat(result);
        } else if (result.applied().size() > 1
                && cause instanceof AnnulusException known
                && known.effect() == AnnulusException.Effect.NOT_APPLIED) {
            result.applied().forEach(PendingUpdate::separate);
            release(Stream.concat(result.applied().stream(), result.rest().stream())
                    .toList());
        } else {
            fail(result.applied(), result.rest(), cause);
        }
    }

    private void repeat(FunctionChain.Result result) {
        members = new ArrayList<>();
        for (PendingUpdate update : result.applied()) {
            if (update.repeatsAfterRefusal()) {
                members.add(update);
            } else {
                update.refuse(new OverloadedException(
                        "Other writes of the key came first for " + request.timeoutMillis()
                                + " ms. The update was not applied."
                                + " Retry, shorten its function, or increase the timeout."
                                + " The function must not write the key itself.",
                        Receipt.none(0)));
            }
        }
        members.addAll(result.rest());
        if (members.isEmpty() || node.isClosed()) {
            release(members);
        } else {
            read();
        }
    }

    private void fail(List<PendingUpdate> failed, List<PendingUpdate> rest, Throwable cause) {
        failed.forEach(update -> update.completion().onFailure(cause));
        release(rest);
    }

    private void release(List<PendingUpdate> again) {
        again.forEach(PendingUpdate::waitAgain);
        hold.release(again);
    }
}
