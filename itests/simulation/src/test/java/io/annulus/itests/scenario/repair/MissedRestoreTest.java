package io.annulus.itests.scenario.repair;

import static io.annulus.itests.scenario.UnitRing.unitRing;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.StorageEngine;
import io.annulus.api.storage.SystemStore;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import io.annulus.testkit.wiring.Seams;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A node that owns nothing learns of a restore, and cannot store that it has to drop its hints. */
class MissedRestoreTest {

    private boolean isFailing = true;
    private boolean hasFailed;

    @Test
    void itsHintsUndoNothingAfterACrash() {
        SimulatedRing ring = unitRing(1, 3)
                .mode(KeyspaceMode.LAST_WRITE_WINS)
                .seams(new FailingFlag())
                .start();
        ring.addSpares(1);
        ring.put(1, "key", "restored", WriteOptions.acks(3));
        ring.backUp();
        ring.stop(3);
        ring.seconds(10);
        ring.put(4, "key", "discarded", WriteOptions.acks(2));
        ring.seconds(3);
        IntStream.of(1, 2, 4).forEach(ring::stop);
        for (int i = 1; i <= 3; i++) {
            ring.node(i).restore();
            ring.node(i).store().declareLatest();
            ring.node(i).restart();
        }
        ring.seconds(10);

        ring.node(4).restart();
        assertTrue(ring.world.runUntil(() -> hasFailed, Duration.ofMinutes(1)));
        ring.world.runUntil(() -> ring.ring(4).epoch() == ring.ring(1).epoch(), Duration.ofSeconds(3));
        isFailing = false;
        ring.powerCycle(4);
        ring.seconds(30);

        assertEquals(List.of("restored"), ring.read(4, bytes("key"), ReadOptions.all()));
        assertEquals(ring.ring(1).epoch(), ring.ring(4).epoch());
    }

    private final class FailingFlag implements Seams {

        @Override
        public StorageEngine storage(SimulatedNode node, StorageEngine real) {
            SystemStore system = new SystemStore() {
                @Override
                public Optional<byte[]> read(String name) {
                    return real.system().read(name);
                }

                @Override
                public void write(String name, byte[] value, Completion<String> completion) {
                    if (isFailing && name.equals("restore-missed")) {
                        hasFailed = true;
                        node.loop().execute(() -> completion.onFailure(new IllegalStateException("The disk is full.")));
                    } else {
                        real.system().write(name, value, completion);
                    }
                }
            };
            return (StorageEngine) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    real.getClass().getInterfaces(),
                    (proxy, method, arguments) ->
                            method.getName().equals("system") ? system : method.invoke(real, arguments));
        }
    }
}
