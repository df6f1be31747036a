package io.annulus.replication.node.context;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.spi.message.Message;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.support.loop.Backoff;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * Sends a request to a set of nodes, until each has given an acceptable reply of type {@code R}, is skipped, or is late. It works in rounds: a round
 * ends with its last reply or at its timeout, and does not wait for a node to which nothing could be sent. The poll ends early if this node stops.
 * Used once, on the event loop.
 */
public final class ClusterPoll<R extends Message> extends InFlightOperation {
    /** The timeout of a round that may be repeated. */
    public static final int ROUND_MILLIS = 1_000;

    /** Most nodes lack only a ring that is on its way, so the first pauses are short. */
    private static final Backoff PAUSE = new Backoff(4, 50);

    private final NodeContext node;
    private final Set<NodeId> missing;
    private final Class<R> type;
    private final LongFunction<Message> request;

    /** The ids of the current round's unanswered requests. */
    private final Map<NodeId, Long> awaited = new HashMap<>();

    private Predicate<R> isAcceptable = reply -> true;
    private Predicate<NodeId> isSkipped = other -> false;
    private BiConsumer<NodeId, R> listener = (other, reply) -> {};
    private Consumer<Set<NodeId>> receiver;
    private Cancellable wait = () -> {};
    private int pauses;

    /** @param request makes a request from its id */
    public ClusterPoll(NodeContext node, Collection<NodeId> nodes, Class<R> type, LongFunction<Message> request) {
        this.node = node;
        this.missing = new TreeSet<>(nodes);
        this.type = type;
        this.request = request;
    }

    /** By default, every reply is acceptable. */
    public ClusterPoll<R> accepting(Predicate<R> condition) {
        isAcceptable = condition;
        return this;
    }

    /** Leaves some nodes out of a round, such as those that are down. The poll ends when only such nodes are missing. */
    public ClusterPoll<R> skipping(Predicate<NodeId> condition) {
        isSkipped = condition;
        return this;
    }

    /** Passes on each acceptable reply as it arrives. */
    public ClusterPoll<R> onAccepted(BiConsumer<NodeId, R> each) {
        listener = each;
        return this;
    }

    /** Runs one round. The receiver gets the nodes without an acceptable reply, perhaps before this method returns. */
    public void once(int timeoutMillis, Consumer<Set<NodeId>> ended) {
        begin(ended);
        round(timeoutMillis, this::abandon);
    }

    /** As {@link #once}, but repeats rounds for the missing nodes. No round begins after the deadline. */
    public void until(long deadlineNanos, Consumer<Set<NodeId>> ended) {
        begin(ended);
        repeat(deadlineNanos);
    }

    @Override
    public void abandon() {
        if (node.inFlight().ended(this)) {
            cancelRound();
            receiver.accept(missing);
        }
    }

    private void begin(Consumer<Set<NodeId>> ended) {
        receiver = ended;
        node.inFlight().begin(this);
    }

    private void repeat(long deadlineNanos) {
        if (node.now() - deadlineNanos > 0) {
            abandon();
            return;
        }
        round(ROUND_MILLIS, () -> {
            cancelRound();
            if (missing.isEmpty()) {
                abandon();
            } else {
                wait = node.loop().schedule(PAUSE.nanos(pauses++), () -> repeat(deadlineNanos));
            }
        });
    }

    private void round(int timeoutMillis, Runnable ended) {
        List<NodeId> asked = missing.stream().filter(isSkipped.negate()).toList();
        if (asked.isEmpty() || node.isClosed()) {
            abandon();
            return;
        }
        asked.forEach(other -> ask(other, ended));
        if (awaited.isEmpty()) {
            ended.run();
        } else {
            wait = node.after(timeoutMillis, ended);
        }
    }

    private void ask(NodeId other, Runnable roundEnded) {
        long id = node.requests().register(other, reply -> {
            awaited.remove(other);
            if (type.isInstance(reply) && isAcceptable.test(type.cast(reply))) {
                missing.remove(other);
                listener.accept(other, type.cast(reply));
            }
            if (awaited.isEmpty()) {
                roundEnded.run();
            }
        });
        if (addressOf(other).filter(to -> node.send(to, request.apply(id))).isPresent()) {
            awaited.put(other, id);
        } else {
            node.requests().forget(id);
        }
    }

    /** Only the ring has the address of a member that this node has not heard of since its start. */
    private Optional<Endpoint> addressOf(NodeId other) {
        return node.addressOf(other).or(() -> node.ring().member(other).map(RingMember::endpoint));
    }

    private void cancelRound() {
        wait.cancel();
        awaited.values().forEach(node.requests()::forget);
        awaited.clear();
    }
}
