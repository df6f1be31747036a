package io.annulus.itests.scenario.space;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.storage.Snapshot;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.rig.space.FillCell;
import io.annulus.rig.space.FillTrial;
import io.annulus.rig.space.SmallNodes;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@link FillTrial} on the real engine. {@code -Dannulus.cells=.} selects every cell. */
@Tag("slow")
class FillTableTest {
    private static final int ROOM_BYTES = 300_000;
    private static final String USUAL_CELLS =
            "causal-large-(join|drop)|wins-small-expiry|wins-large-snapshot|linearizable-large-delete|crdt-large-truncate";

    static List<FillCell> cells() {
        return FillCell.matching(System.getProperty("annulus.cells", USUAL_CELLS));
    }

    @ParameterizedTest
    @MethodSource("cells")
    void writesResumeWithinAMinute(FillCell cell) throws Exception {
        SimulatedRing ring =
                SimulatedRing.of(SmallNodes.COUNT).storage(StoreKind.LSM::useIn).start();
        ring.all().forEach(i -> ring.node(i).store().setRoom(OptionalLong.of(ROOM_BYTES)));

        long millis = new FillTrial(new Nodes(ring), cell, cell.hasLargeValues() ? 5_000 : 80, 30_000).run();

        assertTrue(millis <= 60_000, millis + " ms");
    }

    private record Nodes(SimulatedRing ring) implements SmallNodes {
        @Override
        public Annulus annulus(int node) {
            return ring.annulus(node + 1);
        }

        @Override
        public int roomBytes() {
            return ROOM_BYTES;
        }

        @Override
        public <T> T await(CompletionStage<T> stage) {
            return ring.await(stage);
        }

        @Override
        public long millis() {
            return ring.world.nanos() / 1_000_000;
        }

        @Override
        public void pause(long millis) {
            ring.world.runFor(Duration.ofMillis(millis));
        }

        @Override
        public void createSnapshot(int node, String name) {
            ring.<Snapshot>call(
                    node + 1, done -> ring.node(node + 1).storage().snapshots().create(name, done));
        }

        @Override
        public void deleteSnapshot(int node, String name) {
            ring.<String>call(
                    node + 1, done -> ring.node(node + 1).storage().snapshots().delete(name, done));
        }

        @Override
        public void grow() {
            ring.grow();
        }
    }
}
