package io.annulus.replication.keyspace.feed;

import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.quorum.read.ReadResults;
import io.annulus.spi.message.OutlineRequest;
import io.annulus.spi.message.ReadReply;
import io.annulus.spi.message.TimeLeft;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.version.Versioning;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Keeps a request waiting at each owner of a key, and reads the key whenever an owner shows other versions than the listener got last. */
public final class KeyWatch extends Listening {
    /** An owner that restarts forgets the request, and is asked again after this time. */
    private static final int REPLY_MILLIS = OutlineHandler.WAIT_MILLIS + 1_000;

    private final WatchTurns turns;
    private final Versioning versioning;
    private final byte[] key;
    private final Supplier<CompletionStage<ReadResult>> read;
    private final UnaryOperator<ReadResult> merge;
    private final Map<NodeId, Long> digests = new HashMap<>();
    private final Set<NodeId> asked = new HashSet<>();

    private OptionalLong delivered = OptionalLong.empty();
    private boolean isStale = true;
    private boolean isReading;
    private Cancellable timer = () -> {};

    /**
     * @param read never goes back, and merges no siblings
     * @param merge runs on a callback thread
     */
    KeyWatch(
            Subscriber subscriber,
            WatchTurns turns,
            Versioning versioning,
            byte[] key,
            Supplier<CompletionStage<ReadResult>> read,
            UnaryOperator<ReadResult> merge) {
        super(subscriber);
        this.turns = turns;
        this.versioning = versioning;
        this.key = key;
        this.read = read;
        this.merge = merge;
    }

    @Override
    public void ringChanged() {
        step();
    }

    /** No owner is asked during a read, so a hot key or a slow listener causes no more than one reply from each. */
    @Override
    void goOn(KeyspaceState keyspace) {
        if (isReading) {
            return;
        }
        timer.cancel();
        if (isStale) {
            isReading = true;
            turns.run(isFailing(), this::readKey);
            return;
        }
        Optional<Placement> placement = node.ring().placeAgain(keyspace, Token.of(key));
        if (placement.isEmpty()) {
            isStale = true;
            stepLater();
            return;
        }
        List<RingMember> owners = placement.get().readers();
        digests.keySet().retainAll(owners.stream().map(RingMember::node).toList());
        for (RingMember owner : owners) {
            if (!node.isReachable(owner)) {
                stepLater();
            } else if (asked.add(owner.node())) {
                ask(keyspace, owner, placement.get().epoch());
            }
        }
    }

    /** Returns the read, which ends before the listener is called. */
    private CompletionStage<ReadResult> readKey() {
        if (isOver()) {
            abandon();
            return CompletableFuture.failedStage(new CancellationException());
        }
        isStale = false;
        OptionalLong known = delivered;
        CompletionStage<ReadResult> reading = read.get();
        deliver(
                reading,
                result -> {
                    if (!known.equals(OptionalLong.of(result.tag()))) {
                        tell(listener -> listener.onChange(key.clone(), merge.apply(result)));
                    }
                },
                result -> {
                    isReading = false;
                    if (result.isPresent()) {
                        delivered = OptionalLong.of(result.get().tag());
                        step();
                    } else {
                        isStale = true;
                        stepLater();
                    }
                });
        return reading;
    }

    private void ask(KeyspaceState keyspace, RingMember owner, long epoch) {
        Optional<Long> known = Optional.ofNullable(digests.get(owner.node()));
        TimeLeft left = TimeLeft.until(node.now() + TimeUnit.MILLISECONDS.toNanos(REPLY_MILLIS), node.now());
        node.ask(
                owner,
                REPLY_MILLIS,
                id -> new OutlineRequest(
                        id,
                        epoch,
                        left,
                        keyspace.wireName(),
                        key,
                        known.orElse(0L),
                        known.isPresent() ? OutlineHandler.WAIT_MILLIS : 1),
                ReadReply.class,
                reply -> onReply(owner, reply));
    }

    private void onReply(RingMember owner, Optional<ReadReply> reply) {
        asked.remove(owner.node());
        reply.ifPresent(it -> node.learnIfRefused(owner, it.status()));
        Optional<ReadReply> done = reply.filter(it -> it.status().isDone());
        boolean isNews = done.isPresent()
                && !Objects.equals(
                        digests.put(owner.node(), done.get().digest()),
                        done.get().digest());
        // A read that is running may have begun before this reply, and may deliver anything.
        isStale |= done.isPresent() && (isReading && isNews || !delivered.equals(OptionalLong.of(tagOf(done.get()))));
        if (isNews) {
            step();
        } else if (!isReading) {
            stepLater();
        }
    }

    private long tagOf(ReadReply reply) {
        return reply.record()
                .map(outline -> ReadResults.of(
                                versioning.view(outline),
                                Receipt.none(0),
                                node.time().millis())
                        .tag())
                .orElse(0L);
    }

    private void stepLater() {
        timer.cancel();
        timer = node.after(RETRY_MILLIS, this::step);
    }
}
