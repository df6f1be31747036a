package io.annulus.replication.schema;

import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.replication.node.context.MaxTtl;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.metadata.Links;
import io.annulus.spi.metadata.TextCodec;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.FeatureLevel;
import java.util.List;
import java.util.Optional;

/**
 * A raise of the greatest TTL of a keyspace with data. See "Raising it" in docs/design/expiry.md. As text it is its components, separated by a space.
 *
 * @param epoch of the ring that recorded it
 * @param outlivedMillis see {@link MaxTtl#outlivedMillis}
 */
public record TtlRaise(long epoch, long outlivedMillis) {

    static final TextCodec<TtlRaise> CODEC = TextCodec.words(
            in -> new TtlRaise(in.nextLong(), in.nextLong()), it -> List.of(it.epoch, it.outlivedMillis));

    /** For the ring that follows. It needs a confirmed time. */
    static TtlRaise of(NodeContext node, Ring ring, String keyspace, Definition before) {
        MaxTtl former = before.maxTtl(Generation.of(AgreedValues.of(ring), keyspace));
        return new TtlRaise(
                ring.epoch() + 1, Math.max(former.outlivedMillis(), node.time().millis() - former.lifespanMillis()));
    }

    /** Why a raise is not safe now, although all members have answered, as a clause. A joining node holds records too. */
    static Optional<String> objection(NodeContext node, Ring ring, String keyspace, Poll.Answers answers) {
        return obstacle(ring, keyspace)
                .or(() -> ring.targetMembers().stream()
                        .map(RingMember::node)
                        .filter(other -> !answers.byNode().containsKey(other))
                        .findFirst()
                        .map(other -> other + " is joining and did not answer. Start it, or cancel its job"))
                .or(() -> node.time().isConfirmed()
                        ? Optional.empty()
                        : Optional.of(node.self() + " has no confirmed time. Synchronize the clocks, and retry"));
    }

    /** Why no raise can succeed until an operator acts, as a clause. */
    static Optional<String> obstacle(Ring ring, String keyspace) {
        if (ring.featureLevel() < FeatureLevel.FIFTH) {
            return Optional.of(
                    "raising maxTtlMillis of a keyspace with data needs feature level 5. Upgrade all nodes, and run kv:upgrade --commit");
        }
        return new Links(AgreedValues.of(ring)).of(keyspace).isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "maxTtlMillis cannot change while the keyspace has links, because the other region would drop its deletes too early. Use a new keyspace");
    }
}
