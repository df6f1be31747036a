package io.annulus.replication.truncate;

import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.message.ReadReply;
import io.annulus.api.message.ReplicaStatus;
import io.annulus.api.message.TimeLeft;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingService;
import io.annulus.api.runtime.Completion;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.context.Underway;
import io.annulus.spi.region.Links;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Generation;
import io.annulus.spi.scan.OutlineRequest;
import io.annulus.support.loop.Completions;
import io.annulus.support.loop.Steps;
import io.annulus.support.region.NextHome;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** An operator's truncation or drop: has the ring begin a generation, and waits until the members that are up follow it. Used once, on the event loop. */
public final class GenerationChange extends Underway {
    /** Starts changes on the event loop. */
    public interface Starter {
        void begin(String keyspace, Generation.Cause cause, Completion<Set<NodeId>> completion);
    }

    private static final int LOOK_MILLIS = 100;
    private static final int REPLY_MILLIS = 1_000;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final byte[] ANY_KEY = {0};

    private final NodeContext node;
    private final Generations generations;
    private final String keyspace;
    private final Generation.Cause cause;
    private final Completion<Set<NodeId>> completion;
    private final Set<RingMember> behind = new LinkedHashSet<>();
    private Generation before = Generation.FIRST;
    private long endNanos;

    /** @param completion gets the members that have not confirmed it */
    public GenerationChange(
            NodeContext node,
            Generations generations,
            String keyspace,
            Generation.Cause cause,
            Completion<Set<NodeId>> completion) {
        this.node = node;
        this.generations = generations;
        this.keyspace = keyspace;
        this.cause = cause;
        this.completion = completion;
    }

    /**
     * @param values the agreed values to which the generation is added
     * @param isKnown whether this node has ever served the keyspace
     */
    public void start(RingService rings, Function<Ring, AgreedValues> values, boolean isKnown) {
        if (node.isClosed()) {
            completion.onFailure(new StoreClosedException("The node is stopping.", Receipt.none(0)));
            return;
        }
        Function<Ring, AgreedValues> change = ring -> NextHome.begin(next(ring, isKnown), values.apply(ring), keyspace);
        rings.agree(change, Completions.then(completion, ring -> {
            behind.addAll(ring.members());
            endNanos = node.now() + PATIENCE_NANOS;
            node.begin(this);
            look(Generation.of(ring.agreed(), keyspace));
        }));
    }

    @Override
    public void abandon() {
        if (node.ended(this)) {
            completion.onResult(behind.stream().map(RingMember::node).collect(Collectors.toCollection(TreeSet::new)));
        }
    }

    private Generation next(Ring ring, boolean isKnown) {
        before = Generation.of(ring.agreed(), keyspace);
        List<Links.Link> links = new Links(ring.agreed()).of(keyspace);
        refuseIf(!isKnown && before.epoch() == 0, "does not exist on this node", "kv:keyspaces lists the keyspaces.");
        refuseIf(cause == Generation.Cause.REUSED && !before.isDropped(), "is not dropped", "It can be used as it is.");
        refuseIf(
                cause == Generation.Cause.TRUNCATED && before.isDropped(),
                "was dropped",
                "To use the name again, run kv:keyspace-drop --reuse " + keyspace + ".");
        refuseIf(
                !links.isEmpty(),
                "is linked to " + links.stream().map(Links.Link::region).toList() + ", which would keep its data",
                "Detach the links first, or delete the keys in all regions with kv:truncate --key-by-key.");
        refuseIf(
                ring.movement().isPresent(),
                "is being moved by a topology change",
                "Wait until kv:jobs shows its end.");
        return new Generation(ring.epoch() + 1, node.time().estimateMillis(), cause);
    }

    private void refuseIf(boolean isRefused, String why, String advice) {
        if (isRefused) {
            throw new IllegalStateException("Keyspace '" + keyspace + "' " + why + ". Nothing was changed. " + advice);
        }
    }

    /** A member has followed a truncation when it serves the new generation, and a drop when it no longer serves the old one. */
    private void look(Generation generation) {
        List<RingMember> asked = behind.stream().filter(node::isReachable).toList();
        if (!isUnderway() || node.now() - endNanos > 0 || asked.isEmpty() && !generations.isEmptying(keyspace)) {
            abandon();
            return;
        }
        boolean mustServe =
                !generation.isDropped() && node.keyspaces().configured(keyspace).isPresent();
        String name = (mustServe ? generation : before).wireName(keyspace);
        TimeLeft left = TimeLeft.until(node.now() + TimeUnit.MILLISECONDS.toNanos(REPLY_MILLIS), node.now());
        BiConsumer<RingMember, Runnable> ask = (member, ended) -> node.ask(
                member,
                REPLY_MILLIS,
                id -> new OutlineRequest(id, generation.epoch(), left, name, ANY_KEY, 0, 0),
                ReadReply.class,
                reply -> {
                    if (reply.isPresent() && (reply.get().status() != ReplicaStatus.UNKNOWN_KEYSPACE) == mustServe) {
                        behind.remove(member);
                    }
                    ended.run();
                });
        Steps.each(asked, ask, () -> node.after(LOOK_MILLIS, () -> look(generation)));
    }
}
