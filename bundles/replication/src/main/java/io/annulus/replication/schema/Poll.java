package io.annulus.replication.schema;

import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.replication.node.context.ClusterPoll;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.message.DefinitionsReply;
import io.annulus.spi.message.DefinitionsRequest;
import io.annulus.spi.message.Message;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** Asks the members, and the other nodes that are not down, about their keyspace definitions. Event loop only. */
final class Poll {
    /** @param missing the nodes without an acceptable answer */
    record Answers(Map<NodeId, DefinitionsReply> byNode, Set<NodeId> missing) {

        Collection<DefinitionsReply> all() {
            return byNode.values();
        }

        boolean mayHoldRecords() {
            return all().stream().anyMatch(DefinitionsReply::mayHoldRecords);
        }

        /** Later than the timestamp of every write so far. */
        long timestamp() {
            return all().stream()
                    .map(DefinitionsReply::timestamp)
                    .max(Long::compareUnsigned)
                    .orElse(0L);
        }
    }

    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private Poll() {}

    /**
     * Waits a few seconds at most. A member that this node has not heard of since its start is not known to be down, so it is asked.
     *
     * @param keyspace the one to examine, or empty to ask for the files
     */
    static void start(
            NodeContext node, String keyspace, Predicate<DefinitionsReply> accepts, Consumer<Answers> receiver) {
        Map<NodeId, DefinitionsReply> answers = new TreeMap<>();
        LongFunction<Message> request =
                id -> new DefinitionsRequest(id, node.ring().epoch(), keyspace);
        new ClusterPoll<>(node, node.membersAndRunningNodes(), DefinitionsReply.class, request)
                .accepting(accepts)
                .skipping(other -> node.membership()
                        .member(other)
                        .filter(view -> view.status() == MemberStatus.DOWN)
                        .isPresent())
                .onAccepted(answers::put)
                .until(node.now() + PATIENCE_NANOS, missing -> receiver.accept(new Answers(answers, missing)));
    }
}
