package io.annulus.replication.keyspace.keys;

import io.annulus.api.AnnulusException;
import io.annulus.api.Context;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.replication.keyspace.operation.Running;
import io.annulus.replication.keyspace.update.KeyOrder;
import io.annulus.replication.node.context.Lifetime;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.quorum.write.WriteIntent;
import io.annulus.spi.runtime.Completion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A put or delete in the order of its key. Of the overwrites that wait together with equal options, only the last is written, because it would
 * replace the others at once. Owned by the event loop.
 */
final class OrderedWrite extends KeyOrder.Call implements Completion<WriteResult> {

    private final NodeContext node;
    private final PutRequest request;
    private final Lifetime lifetime;
    private final BiConsumer<Integer, Completion<WriteResult>> write;
    private final Running<WriteResult> completion;
    private final long deadlineNanos;

    /** This call and those that it has absorbed. */
    private List<OrderedWrite> members = List.of(this);

    private KeyOrder.Hold hold;
    private boolean isAlone;

    /** @param write runs it with the milliseconds that are left */
    OrderedWrite(
            NodeContext node,
            PutRequest request,
            Lifetime lifetime,
            int leftMillis,
            BiConsumer<Integer, Completion<WriteResult>> write,
            Running<WriteResult> completion) {
        this.node = node;
        this.request = request;
        this.lifetime = lifetime;
        this.write = write;
        this.completion = completion;
        this.deadlineNanos = node.now() + leftMillis * 1_000_000L;
    }

    @Override
    protected boolean isShared() {
        return request.intent() != WriteIntent.PLAIN;
    }

    @Override
    protected boolean absorb(KeyOrder.Call next) {
        if (!(next instanceof OrderedWrite other) || !mayCombine() || !other.mayCombine() || !isAlike(other)) {
            return false;
        }
        members = members.size() == 1 ? new ArrayList<>(members) : members;
        return members.add(other);
    }

    private boolean mayCombine() {
        WriteOptions options = request.options();
        return !isShared()
                && !isAlone
                && !lifetime.keeps()
                && options.session().isEmpty()
                && options.writeId().isEmpty();
    }

    private boolean isAlike(OrderedWrite other) {
        return request.options().equals(other.request.options())
                && request.firstOwners() == other.request.firstOwners()
                && (lifetime.equals(other.lifetime)
                        || request.value().isEmpty()
                        || other.request.value().isEmpty());
    }

    /** The last one has the most time, and the others may take as long. */
    @Override
    protected void start(KeyOrder.Hold own) {
        hold = own;
        OrderedWrite last = members.get(members.size() - 1);
        try {
            last.write.accept((int) Math.max(1, last.leftMillis()), this);
        } catch (AnnulusException e) {
            onFailure(e);
        }
    }

    /** The earlier callers get no context, because a put with it would replace a value that they have not seen. */
    @Override
    public void onResult(WriteResult result) {
        for (int i = 0; i < members.size() - 1; i++) {
            members.get(i)
                    .completion
                    .onResult(new WriteResult(
                            result.dot(),
                            result.siblings(),
                            Context.NONE,
                            false,
                            result.receipt(),
                            result.timestamp()));
        }
        members.get(members.size() - 1).completion.onResult(result);
        hold.release(List.of());
    }

    /** The last write may have caused a refusal by itself, so the others then try their own. */
    @Override
    public void onFailure(Throwable cause) {
        List<OrderedWrite> all = members;
        members = List.of(this);
        if (all.size() > 1
                && cause instanceof AnnulusException known
                && known.effect() == AnnulusException.Effect.NOT_APPLIED) {
            all.get(all.size() - 1).completion.onFailure(cause);
            all.forEach(member -> member.isAlone = true);
            hold.release(all.subList(0, all.size() - 1));
        } else {
            all.forEach(member -> member.completion.onFailure(cause));
            hold.release(List.of());
        }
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
        return (deadlineNanos - node.now()) / 1_000_000;
    }
}
