package io.annulus.itests.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.AnnulusException.Effect;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.OverloadedException;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.testkit.wiring.Upkeep;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes wait for the reservation of dots. */
class DotReservationTest {

    private static final Seams SMALL_BLOCKS = new Seams() {
        @Override
        public int dotsReserved() {
            return 8;
        }
    };

    @ParameterizedTest
    @EnumSource(KeyspaceMode.class)
    void burstThatOutrunsTheReservationIsNotRefused(KeyspaceMode mode) {
        SimulatedWorld world = new SimulatedWorld(Long.getLong("annulus.seed", 1));
        List<KeyspaceSettings> keyspaces = List.of(KeyspaceSettings.of("k", mode, 1));
        SimulatedAnnulus node = new SimulatedAnnulus(world.addNodes(1).get(0), keyspaces, SMALL_BLOCKS, Upkeep.USUAL);
        world.runFor(Duration.ofSeconds(10));

        List<CompletableFuture<WriteResult>> puts = IntStream.range(0, 128)
                .mapToObj(i -> node.keyspace("k")
                        .orElseThrow()
                        .put(("key" + i).getBytes(UTF_8), new byte[8])
                        .toCompletableFuture())
                .toList();
        world.runFor(Duration.ofSeconds(10));

        assertEquals(
                128, puts.stream().map(put -> put.getNow(null).dot()).distinct().count());
    }

    @Test
    void writeIsRefusedWithoutEffectIfNothingCanBeReserved() {
        OperatedCluster cluster = new OperatedCluster(StoreKind.MAP, 3, SMALL_BLOCKS, Upkeep.USUAL);
        cluster.node(1).disk().setFull(true);
        for (int i = 0; i < 8; i++) {
            cluster.await(
                    cluster.keyspace(1).put(new byte[] {(byte) i}, new byte[8]).handle((done, failure) -> done));
        }

        CompletionException refused =
                assertThrows(CompletionException.class, () -> cluster.put(1, "key", WriteOptions.defaults()));

        assertEquals(
                Effect.NOT_APPLIED,
                assertInstanceOf(OverloadedException.class, refused.getCause()).effect());
        cluster.node(1).disk().setFull(false);
        assertInstanceOf(ReadResult.Absent.class, cluster.get(1, "key", ReadOptions.all()));
        assertEquals(1, cluster.put(1, "key", WriteOptions.defaults()).siblings());
    }
}
