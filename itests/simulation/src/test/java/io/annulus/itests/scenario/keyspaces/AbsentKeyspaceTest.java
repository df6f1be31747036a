package io.annulus.itests.scenario.keyspaces;

import static io.annulus.itests.scenario.JobsKeyspace.NAME;
import static io.annulus.itests.scenario.JobsKeyspace.assertAllPresent;
import static io.annulus.itests.scenario.JobsKeyspace.edit;
import static io.annulus.itests.scenario.JobsKeyspace.putAll;
import static io.annulus.itests.scenario.JobsKeyspace.ringWith;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.itests.scenario.JobsKeyspace;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.DiskSettings;
import io.annulus.spi.repair.Repairs;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.ring.Movement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Work on a keyspace whose file some or all nodes lack. */
@Tag("slow")
class AbsentKeyspaceTest {

    private static final String ONE = "copies=1";
    private static final String THREE = "copies=3";

    private SimulatedRing nodes;

    @ParameterizedTest
    @CsvSource({"4, true", "5, true", "4, false"})
    void aJobMovesAKeyspaceWhoseFilesAreAway(int level, boolean wasDropped) {
        nodes = ringWith(level, TombstoneConfig.defaults(), 1, ONE, ONE, ONE);
        if (wasDropped) {
            dropAndRelease();
        }
        putAll(nodes, 1);
        edit(nodes, "", 1, 2, 3);

        nodes.commit(nodes.joining(3), new RingChange.Leave(nodes.id(2)));

        awaitEnd();
        nodes.node(2).die();
        assertAllPresent(nodes);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJobWaitsForAKeyspaceThatReopensForANewDefinition(boolean wasDropped) {
        nodes = ringWith(FeatureLevel.highest(), TombstoneConfig.defaults(), 1, "", "");
        Map<String, String> settings = Map.of("copies", "1", "feed", "true");
        nodes.await(nodes.annulus(1).createKeyspace(NAME, settings));
        if (wasDropped) {
            nodes.await(nodes.annulus(1).dropKeyspace(NAME));
            nodes.await(nodes.annulus(1).createKeyspace(NAME, settings));
        }
        putAll(nodes, 1);
        for (int i = 0; i < 200; i++) {
            nodes.await(nodes.keyspace(1).put(bytes("large" + i), new byte[5_000]));
        }

        RingJob job = nodes.commit(nodes.joining(2));
        nodes.node(2).crash();
        nodes.await(nodes.topology(1).throttle(job.id(), 1_024));
        edit(nodes, "", 2);
        DiskSettings slow = new DiskSettings(100_000_000, 200_000_000, 100_000, 65_536);
        nodes.node(1).store().set(slow);
        nodes.node(2).store().set(slow);

        for (int i = 0; i < 30; i++) {
            nodes.await(nodes.annulus(1).changeKeyspace(NAME, Map.of("feed", Boolean.toString(i % 2 == 1))));
            nodes.world.runFor(Duration.ofMillis(1_500 + 37 * i));
            assertEquals(RingJob.State.COPYING, nodes.jobs().get(0).state());
        }

        nodes.await(nodes.topology(1).throttle(job.id(), 32 << 20));
        awaitEnd();
        assertAllPresent(nodes);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void aJobDoesNotWaitForAReleasedName(int level) {
        nodes = ringWith(level, TombstoneConfig.defaults(), 1, ONE, ONE);
        nodes.seconds(2);
        edit(nodes, "", 1, 2);
        dropAndRelease();

        nodes.change(nodes.joining(2));

        assertEquals(2, nodes.ring(1).owningMembers());
    }

    @Test
    void aFormerOwnerHandsItsLeftoversOverWithoutTheFile() {
        nodes = ringWith(ONE, ONE, ONE);
        putAll(nodes, 1);
        nodes.commit(new RingChange.Leave(nodes.id(3)));
        nodes.until(() -> nodes.ring(3).members().size() == 2);

        edit(nodes, "", 3);
        nodes.seconds(15);

        assertEquals(0, ask(3, Repairs::cleanup).pending());
        assertEquals("", problems(3, "repair"));
        assertAllPresent(nodes);
    }

    @Test
    void antiEntropyAndPurgeNeedNoFile() {
        TombstoneConfig periods = new TombstoneConfig(20_000, 8_000, 10_000);
        nodes = ringWith(FeatureLevel.highest(), periods, 0, THREE, "", "");
        putAll(nodes, 2);
        edit(nodes, "", periods, 1);

        nodes.await(nodes.keyspace(3).delete(bytes("k1"), WriteOptions.all()));

        assertEquals("", nodes.repair(3).problem());
        nodes.awaitPurge(bytes("k1"));
    }

    @Test
    void hintsAreDeliveredWithoutTheFile() {
        nodes = ringWith(ONE, ONE);
        nodes.node(2).stop();
        nodes.seconds(10);
        for (int i = 0; i < JobsKeyspace.KEYS; i++) {
            nodes.await(nodes.keyspace(1)
                    .put(bytes("k" + i), bytes("v" + i), WriteOptions.acks(1).withSloppy(true)));
        }
        nodes.seconds(2);
        assertTrue(nodes.annulus(1).status().hints().records() > 0);

        edit(nodes, "", 1, 2);

        nodes.seconds(30);
        assertEquals(0, nodes.annulus(1).status().hints().records());
        assertAllPresent(nodes);
    }

    private void dropAndRelease() {
        nodes.await(nodes.annulus(1).dropKeyspace(NAME));
        nodes.await(nodes.annulus(1).reuseKeyspace(NAME));
        nodes.seconds(5);
    }

    private void awaitEnd() {
        nodes.untilAll(
                "the end of the job", number -> Movement.of(nodes.ring(number)).isEmpty());
    }

    private <T> T ask(int number, Function<Repairs, T> question) {
        return nodes.await(CompletableFuture.supplyAsync(
                () -> question.apply(nodes.repairs(number)), nodes.node(number).loop()::execute));
    }

    private String problems(int number, String kind) {
        return String.join("", nodes.problems(number, kind));
    }
}
