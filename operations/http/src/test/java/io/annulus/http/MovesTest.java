package io.annulus.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.RangeCopy;
import io.annulus.spi.ring.StoreRing;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MovesTest {

    private static final List<KeyspaceSettings> KEYSPACES =
            List.of(KeyspaceSettings.of("default", KeyspaceMode.CAUSAL, 3));

    private final List<RingMember> members = List.of(member("n1"), member("n2"), member("n3"));
    private Optional<Movement> movement = Optional.of(new Movement(7, Movement.Phase.COPYING, false, 1_000));
    private int asked;

    @Test
    void aRangeIsCopiedFromAllItsSources() {
        Moves moves = new Moves();
        List<Moves.Move> found = moves.of(ring(), KEYSPACES);
        assertEquals(2, found.size());
        assertEquals(new NodeId("n1"), found.get(0).from());
        assertEquals(new NodeId("n3"), found.get(0).to());
        assertEquals(0.125, found.get(0).share(), 1e-9);
        moves.of(ring(), KEYSPACES);
        assertEquals(3, asked);

        movement = Optional.empty();
        assertEquals(List.of(), moves.of(ring(), KEYSPACES));
    }

    /** The third node joins, and takes a quarter of the keys. */
    private Ring ring() {
        return (Ring) Proxy.newProxyInstance(
                Ring.class.getClassLoader(),
                new Class<?>[] {StoreRing.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "epoch" -> 7L;
                    case "members" -> members.subList(0, 2);
                    case "targetMembers" -> members;
                    case "movement" -> movement;
                    case "copiesFor" -> copiesFor((NodeId) arguments[0]);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private List<RangeCopy> copiesFor(NodeId node) {
        asked++;
        return node.equals(new NodeId("n3"))
                ? List.of(
                        new RangeCopy(new Token(1L << 62, 0), new Token((1L << 63) - 1, -1), members.subList(0, 2), 1))
                : List.of();
    }

    private static RingMember member(String name) {
        return new RingMember(new NodeId(name), new Endpoint("127.0.0.1", 7800), 1, "r", 1);
    }
}
