package io.annulus.replication.keyspace.update;

import io.annulus.api.AnnulusException;
import io.annulus.api.Merge;
import io.annulus.api.WriteResult;
import io.annulus.replication.keyspace.operation.Running;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.spi.runtime.Completion;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;

/** One call of {@link io.annulus.api.Keyspace#update}. Owned by the event loop, except for {@link #apply}. */
public final class PendingUpdate extends KeyOrder.Call {

    /** An update that keeps meeting other writes is tried this often, and beyond that until its timeout has passed. */
    private static final int LEAST_TRIES = 4;

    /** A round takes no further updates. */
    private static final int MOST_COMBINED = 1_024;

    private final UpdateStore store;
    private final KeyspaceState keyspace;
    private final UpdateRequest request;
    private final Merge merge;
    private final Future<?> stage;
    private final Running<WriteResult> completion;
    private final List<PendingUpdate> absorbed = new ArrayList<>(0);
    private final long calledNanos;
    private long waitsSinceNanos;
    private int refusals;
    private boolean isAlone;

    /** @param stage once it is done, the function is not called any more */
    public PendingUpdate(
            UpdateStore store,
            KeyspaceState keyspace,
            UpdateRequest request,
            Merge merge,
            Future<?> stage,
            Running<WriteResult> completion) {
        this.store = store;
        this.keyspace = keyspace;
        this.request = request;
        this.merge = merge;
        this.stage = stage;
        this.completion = completion;
        this.calledNanos = request.caller().node().now();
        this.waitsSinceNanos = calledNanos;
    }

    @Override
    protected boolean isShared() {
        return false;
    }

    @Override
    protected boolean absorb(KeyOrder.Call next) {
        return next instanceof PendingUpdate other
                && !isAlone
                && !other.isAlone
                && absorbed.size() < MOST_COMBINED - 1
                && keyspace == other.keyspace
                && request.combinesWith(other.request)
                && absorbed.add(other);
    }

    @Override
    protected void start(KeyOrder.Hold hold) {
        List<PendingUpdate> members = new ArrayList<>(1 + absorbed.size());
        members.add(this);
        members.addAll(absorbed);
        absorbed.clear();
        new UpdateRound(store, keyspace, request, hold, members).read();
    }

    @Override
    protected void refuse(AnnulusException cause) {
        completion.onFailure(cause);
    }

    @Override
    protected void standAside() {
        completion.standAside();
    }

    @Override
    protected long leftMillis() {
        return request.timeoutMillis() - request.caller().node().millisSince(waitsSinceNanos);
    }

    /** It goes back into the order. The time that other functions have taken is not held against it. */
    void waitAgain() {
        waitsSinceNanos = request.caller().node().now();
    }

    /** It shares no further write. */
    void separate() {
        isAlone = true;
    }

    /** Counts a refusal by the key's owner, and returns whether it is tried again. */
    boolean repeatsAfterRefusal() {
        return ++refusals < LEAST_TRIES || request.caller().node().millisSince(calledNanos) < request.timeoutMillis();
    }

    Completion<WriteResult> completion() {
        return completion;
    }

    /** Calls the consumer's function, which may block or throw, on a callback thread. */
    Optional<byte[]> apply(List<byte[]> values) {
        if (stage.isDone() || request.caller().access().isClosed()) {
            throw request.caller().access().gone();
        }
        Optional<byte[]> result = Objects.requireNonNull(merge.apply(values), "The update function returned null.");
        result.ifPresent(value -> {
            request.caller().checks().checkSize(value, request.write());
            request.caller().access().checkSize((long) request.key().length + value.length);
        });
        return result;
    }
}
