package io.annulus.replication.admin;

import io.annulus.api.NodeOpinion;
import io.annulus.api.NodeStatus;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.message.Verb;
import io.annulus.api.message.ViewReply;
import io.annulus.api.message.ViewRequest;
import io.annulus.api.ring.Ring;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.context.Routes;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Exchanges node status and membership views with the other nodes. Owned by the event loop. */
final class ClusterViews {

    private final NodeContext node;
    private final Supplier<NodeStatus> status;
    private final Survey<NodeOpinion> survey;

    ClusterViews(NodeContext node, Supplier<NodeStatus> status, long firstId) {
        this.node = node;
        this.status = status;
        this.survey = new Survey<>(node, "views", firstId);
    }

    /** Closing the routes ends the running surveys with the replies that have arrived. */
    void register(Routes routes) {
        survey.open();
        routes.on(
                Verb.VIEW_REQUEST,
                ViewRequest.class,
                (from, request) -> node.send(from.endpoint(), new ViewReply(request.requestId(), opinion())));
        routes.on(Verb.VIEW_REPLY, ViewReply.class, (from, reply) -> {
            if (!node.requests().answer(from.node(), reply.requestId(), reply)) {
                survey.answered(from.node(), reply.requestId(), reply.opinion());
            }
        });
        routes.add(survey::close);
    }

    /**
     * Asks all nodes, this one included. The receiver is called once.
     *
     * @throws io.annulus.api.AnnulusException when the node is stopping, or too much is asked
     */
    void begin(int timeoutMillis, Consumer<Map<NodeId, NodeOpinion>> receiver) {
        survey.ask(timeoutMillis, Map.of(node.self(), opinion()), ViewRequest::new, receiver);
    }

    private NodeOpinion opinion() {
        NodeStatus own = status.get();
        Optional<Ring> ring = own.ring().ring();
        Map<NodeId, MemberStatus> beliefs = new TreeMap<>();
        node.membership().members().forEach(view -> beliefs.put(view.member().node(), view.status()));
        return new NodeOpinion(
                ring.map(Ring::epoch).orElse(0L),
                ring.map(Ring::hash).orElse(0L),
                own.ring().standing(),
                own.serving(),
                own.hints(),
                beliefs);
    }
}
