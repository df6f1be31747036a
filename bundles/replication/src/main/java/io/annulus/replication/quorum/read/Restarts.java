package io.annulus.replication.quorum.read;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.support.loop.Backoff;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Has waiting requests sent again to a node that has restarted, or was marked down. Requests are lost around a restart: they go to the old process or the
 * old address, or arrive before the new process takes writes. Only such nodes get a request twice, so that a node that is merely slow
 * gets no extra load. Operations are also told when a node is marked down or returns.
 */
final class Restarts {

    /** The first resend is immediate, and each of the others follows a pause. */
    private static final int RESENDS = 6;

    private static final Backoff PAUSE = new Backoff(125, 2_000);

    private final NodeContext node;
    private final Consumer<MemberView> absent;
    private final Map<NodeId, Incarnation> known = new HashMap<>();
    private boolean closed;

    private record Incarnation(long storeId, long generation, Endpoint endpoint, boolean isDown) {}

    /** @param absent is told of a node that is down, or has restarted without being marked down */
    Restarts(NodeContext node, Consumer<MemberView> absent) {
        this.absent = absent;
        this.node = node;
    }

    /** Watches the members until it is cancelled. */
    Cancellable start() {
        node.membership().members().forEach(this::onChange);
        Cancellable listening = node.membership().listen(this::onChange);
        return () -> {
            closed = true;
            listening.cancel();
        };
    }

    private void onChange(MemberView view) {
        boolean isDown = view.status() == MemberStatus.DOWN;
        Member member = view.member();
        Incarnation now = new Incarnation(member.storeId(), member.generation(), member.endpoint(), isDown);
        Incarnation before = known.put(member.node(), now);
        boolean hasReturned = !isDown && before != null && !before.equals(now);
        if (isDown || hasReturned && !before.isDown()) {
            absent.accept(view);
        }
        if (isDown) {
            node.inFlight().reachabilityChanged();
        } else if (hasReturned) {
            node.loop().schedule(0, () -> resend(member.node(), 0));
        }
        if (known.size() > node.membership().members().size()) {
            known.keySet().removeIf(other -> node.membership().member(other).isEmpty());
        }
    }

    private void resend(NodeId restarted, int earlier) {
        if (closed) {
            return;
        }
        node.inFlight().resendTo(restarted);
        node.inFlight().reachabilityChanged();
        if (earlier + 1 < RESENDS) {
            node.loop().schedule(PAUSE.nanos(earlier), () -> resend(restarted, earlier + 1));
        }
    }
}
