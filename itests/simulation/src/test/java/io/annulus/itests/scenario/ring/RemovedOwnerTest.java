package io.annulus.itests.scenario.ring;

import static io.annulus.itests.scenario.JobsKeyspace.putAll;
import static io.annulus.itests.scenario.JobsKeyspace.ringWith;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.AnnulusException;
import io.annulus.api.Guarantee;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingChange;
import io.annulus.itests.scenario.JobsKeyspace;
import io.annulus.rig.sim.SimulatedRing;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An owner is cut off and removed, and runs on while the others overwrite one of its keys. */
class RemovedOwnerTest {
    private static final NodeId REMOVED = new NodeId("n4");

    private SimulatedRing nodes;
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
        nodes = ringWith(file, file, file, file);
        key = IntStream.range(0, JobsKeyspace.KEYS)
                .mapToObj(i -> bytes("k" + i))
                .filter(name -> nodes.replicas(name).takesWrites(REMOVED))
                .findFirst()
                .orElseThrow();
        putAll(nodes, 1);
        nodes.isolate(4);
        nodes.seconds(6);
        nodes.commit(1, new RingChange.Remove(REMOVED));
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
