package io.annulus.testkit.wiring;

import static io.annulus.testkit.wiring.ConfiguredNodes.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.AnnulusException;
import io.annulus.api.Guarantee;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.Token;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An owner is cut off and removed, and runs on while the others overwrite one of its keys. */
class RemovedOwnerTest {
    private static final NodeId REMOVED = new NodeId("n4");

    private ConfiguredNodes nodes;
    private byte[] key;

    @Test
    void itRefusesAReadWithAVersionBound() {
        removeAndOverwrite("maxVersionsBehind=1");

        CompletionException refusal =
                assertThrows(CompletionException.class, () -> read(4, ReadOptions.versionsBehind(1)));

        assertInstanceOf(AnnulusException.class, refusal.getCause());
        assertEquals(Guarantee.BOUNDED, read(1, ReadOptions.versionsBehind(1)));
    }

    @Test
    void itClaimsNoOverlapWithWritesToAllOwners() {
        removeAndOverwrite("reads=1 writes=3");

        assertEquals(Guarantee.EVENTUAL, read(4, ReadOptions.one()));
        assertEquals(Guarantee.OVERLAP, read(1, ReadOptions.one()));
    }

    @Test
    void itClaimsNothingAsTheOnlyOwner() {
        removeAndOverwrite("copies=1 reads=1 writes=1");

        assertEquals(Guarantee.EVENTUAL, read(4, ReadOptions.quorum()));
        assertEquals(Guarantee.EVENTUAL, read(4, ReadOptions.atomic()));
        assertEquals(
                Guarantee.EVENTUAL,
                nodes.await(nodes.keyspace(4).put(key, bytes("stray")))
                        .receipt()
                        .guarantee());
    }

    private void removeAndOverwrite(String file) {
        nodes = new ConfiguredNodes(file, file, file, file);
        key = IntStream.range(0, ConfiguredNodes.KEYS)
                .mapToObj(i -> bytes("k" + i))
                .filter(name -> nodes.ring(1)
                        .replicas(Token.of(name), nodes.keyspace(1).settings())
                        .takesWrites(REMOVED))
                .findFirst()
                .orElseThrow();
        nodes.putAll(1);
        nodes.world.network().isolate(nodes.node(4));
        nodes.seconds(6);
        nodes.await(nodes.at(1).topology().orElseThrow().add(new RingChange.Remove(REMOVED)));
        nodes.await(nodes.at(1).topology().orElseThrow().commit(true));
        nodes.until(() -> nodes.ring(1).members().size() == 3);
        nodes.seconds(1);
        for (int i = 0; i < 3; i++) {
            nodes.await(nodes.keyspace(1).put(key, bytes("later"), WriteOptions.overwriting()));
        }
    }

    private Guarantee read(int number, ReadOptions options) {
        return nodes.await(nodes.keyspace(number).get(key, options)).receipt().guarantee();
    }
}
