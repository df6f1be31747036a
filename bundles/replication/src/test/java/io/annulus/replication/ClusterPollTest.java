package io.annulus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.cluster.NodeId;
import io.annulus.replication.node.context.ClusterPoll;
import io.annulus.spi.message.EchoReply;
import io.annulus.spi.message.EchoRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterPollTest {
    private final LoneNode node = new LoneNode(3, LoneNode.CAUSAL, Cluster.CONFIG.tombstones());
    private final ScriptedPeers peers = node.peers;
    private final List<NodeId> accepted = new ArrayList<>();
    private final ClusterPoll<EchoReply> poll = new ClusterPoll<>(
                    node.path.node,
                    List.of(node.id(1), node.id(2)),
                    EchoReply.class,
                    id -> new EchoRequest(id, 0, new byte[0]))
            .onAccepted((from, reply) -> accepted.add(from));

    @BeforeEach
    void echo() {
        peers.answer(EchoRequest.class, (peer, request) -> new EchoReply(request.requestId(), new byte[peer]));
    }

    @Test
    void oneRoundCountsEachReplyOnceAndEndsAtItsTimeout() {
        peers.delayMillis.put(2, 600);
        List<Set<NodeId>> ended = node.results(receiver -> poll.once(500, receiver));
        node.receive(1, new EchoReply(peers.last(1, EchoRequest.class).requestId(), new byte[0]));
        node.receive(1, new EchoReply(peers.last(2, EchoRequest.class).requestId(), new byte[0]));
        node.run(499);
        assertEquals(List.of(), ended);

        node.run(1_000);
        assertEquals(List.of(Set.of(node.id(2))), ended);
        assertEquals(List.of(node.id(1)), accepted);
    }

    @Test
    void nodeThatCannotBeSentToIsNotAwaited() {
        peers.unconnected.add(2);

        assertEquals(List.of(Set.of(node.id(2))), node.<Set<NodeId>>results(receiver -> poll.once(500, receiver)));
    }

    @Test
    void onlyMissingNodesAreAskedAgainUntilTheDeadline() {
        poll.accepting(reply -> reply.filler().length == 1);
        List<Set<NodeId>> ended = untilMillis(120);
        node.run(1_000);

        assertEquals(List.of(Set.of(node.id(2))), ended);
        assertEquals(List.of(0), peers.times(1, EchoRequest.class));
        assertEquals(List.of(0, 4, 12, 28, 60, 110), peers.times(2, EchoRequest.class));
    }

    @Test
    void endsWhenOnlySkippedNodesAreMissing() {
        poll.skipping(node.id(2)::equals);
        List<Set<NodeId>> ended = untilMillis(5_000);
        node.run(50);

        assertEquals(List.of(Set.of(node.id(2))), ended);
        assertEquals(List.of(), peers.times(2, EchoRequest.class));
    }

    @Test
    void memberThatGossipDoesNotKnowIsAskedAtItsAddressInTheRing() {
        node.membership.forget(node.id(2));

        assertEquals(List.of(Set.of()), untilMillis(5_000));
    }

    @Test
    void stoppingEndsItOnceAndLeavesNoRequest() {
        peers.silent.add(2);
        List<Set<NodeId>> ended = untilMillis(5_000);
        node.on(node.replication::close);
        assertEquals(0, node.path.node.requests().size());

        node.run(6_000);
        assertEquals(List.of(Set.of(node.id(2))), ended);
        assertEquals(List.of(0), peers.times(2, EchoRequest.class));
    }

    private List<Set<NodeId>> untilMillis(long millis) {
        return node.results(receiver -> poll.until(node.path.node.now() + millis * 1_000_000, receiver));
    }
}
