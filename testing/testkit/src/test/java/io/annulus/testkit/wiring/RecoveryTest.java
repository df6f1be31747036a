package io.annulus.testkit.wiring;

import static io.annulus.testkit.wiring.WholeNodes.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.admin.RecoveryPlan;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.simulator.SimulatedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rings that have lost their majority of voters. */
class RecoveryTest {

    private static final WriteOptions ALL = WriteOptions.acks(3).withSloppy(false);

    private WholeNodes nodes;
    private boolean old;

    @Test
    void lastOfThreeServesAloneAndTakesNewMembers() {
        found(3);
        lose(1, 2);

        RecoveryPlan plan = nodes.await(nodes.topology(3).planRecovery());
        recover(3);

        assertEquals(List.of(new RingChange.Remove(id(1)), new RingChange.Remove(id(2))), plan.changes());
        assertEquals(List.of(new RecoveryPlan.Risk("default", 1, 0)), plan.risks());
        assertEquals("value", nodes.get(3, "key"));
        nodes.add();
        nodes.awaitAllUp();
        nodes.await(nodes.topology(3).add(new RingChange.Join(nodes.member(4))));
        nodes.await(nodes.topology(3).commit(false));
        nodes.awaitAllUp();
        assertEquals(2, nodes.ring(4).members().size());
    }

    @Test
    void votersThatLostTheirDisksTakeTheirOwnPlaces() {
        found(3);
        for (int i : new int[] {2, 3}) {
            nodes.node(i).kill();
            nodes.node(i).wipe();
            nodes.node(i).restart();
        }
        nodes.awaitAllUp();

        recover(1);
        nodes.node(1).die();

        assertEquals(Standing.OWNER, nodes.annulus(2).ring().standing());
        assertEquals("value", nodes.get(2, "key"));
    }

    @Test
    void ringOfTheFirstLevelIsRecoveredOnceItsSurvivorIsUpgraded() {
        old = true;
        found(3);
        old = false;
        nodes.node(1).stop();
        nodes.node(1).restart();
        lose(2, 3);

        recover(1);

        assertEquals(FeatureLevel.SECOND, nodes.ring(1).featureLevel());
        assertEquals("value", nodes.get(1, "key"));
    }

    @Test
    void oldSurvivorBlocksTheRecovery() {
        old = true;
        found(5);
        old = false;
        nodes.node(1).stop();
        nodes.node(1).restart();
        lose(3, 4, 5);

        RecoveryPlan plan = nodes.await(nodes.topology(1).planRecovery());

        assertTrue(nodes.refusal(nodes.topology(1).recover(plan)).contains("n2 supports only level 1"));
    }

    @Test
    void lostMembersWithoutAVoteCountInTheRiskAndDoNotBlockTheRecovery() {
        old = true;
        found(7);
        old = false;
        nodes.node(1).stop();
        nodes.node(1).restart();
        lose(2, 3, 4, 5, 6, 7);

        RecoveryPlan plan = nodes.await(nodes.topology(1).planRecovery());
        nodes.await(nodes.topology(1).recover(plan));

        assertEquals(1, plan.risks().get(0).mayLoseWrites());
        assertEquals(FeatureLevel.SECOND, nodes.ring(1).featureLevel());
    }

    @Test
    void voterThatIsBeingReadmittedAtTheFirstLevelIsNotGivenUpTwice() {
        old = true;
        found(3);
        old = false;
        nodes.node(3).kill();
        nodes.node(3).wipe();
        nodes.node(3).restart();
        nodes.node(1).stop();
        nodes.node(1).restart();
        nodes.awaitAllUp();
        nodes.await(nodes.topology(1).add(new RingChange.Replace(id(3), nodes.member(3))));
        nodes.await(nodes.topology(1).commit(false));
        lose(2);

        recover(1);

        assertEquals(List.of(nodes.member(1), nodes.member(3)), nodes.ring(3).members());
    }

    @Test
    void runningJobEndsAfterTheRecovery() {
        found(3);
        nodes.add();
        nodes.awaitAllUp();
        nodes.await(nodes.topology(1).add(new RingChange.Join(nodes.member(4))));
        nodes.await(nodes.topology(1).commit(false));
        lose(2, 3);

        recover(1);

        assertEquals(List.of(nodes.member(1), nodes.member(4)), nodes.ring(4).members());
        assertEquals("value", nodes.get(4, "key"));
    }

    @Test
    void onlyTheFirstSurvivorRecoversAndThePlanSaysWhatIsLost() {
        found(5);
        lose(1, 3, 4);

        RecoveryPlan.Risk risk =
                nodes.await(nodes.topology(2).planRecovery()).risks().get(0);
        assertTrue(nodes.refusal(nodes.topology(5).planRecovery()).startsWith("Run kv:recover on n2"));
        recover(2);

        assertTrue(
                0 < risk.losesAll() && risk.losesAll() < risk.mayLoseWrites() && risk.mayLoseWrites() < 1,
                risk.toString());
        assertEquals(2, nodes.ring(5).members().size());
    }

    @Test
    void ringWithAMajorityIsNotRecovered() {
        found(3);
        lose(3);

        assertTrue(nodes.refusal(nodes.topology(1).planRecovery()).startsWith("The ring needs no recovery"));
    }

    @Test
    void planIsRefusedWhenAVoterHasReturned() {
        found(3);
        nodes.node(2).kill();
        lose(3);
        RecoveryPlan plan = nodes.await(nodes.topology(1).planRecovery());
        nodes.node(2).restart();
        nodes.awaitAllUp();

        assertTrue(nodes.refusal(nodes.topology(1).recover(plan)).startsWith("The ring needs no recovery"));
        assertEquals(1, nodes.ring(1).epoch());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void lostNodesThatStartTogetherServeNothing(int count) {
        found(count);
        int[] lost = IntStream.rangeClosed((count + 1) / 2, count).toArray();
        recoverWithout(lost);

        IntStream.of(lost).forEach(i -> nodes.node(i).restart());
        nodes.until(() -> nodes.serves(count));
        List<CompletableFuture<Receipt>> calls = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            byte[] key = {(byte) i};
            calls.add(nodes.keyspace(count)
                    .get(key, ReadOptions.one())
                    .thenApply(ReadResult::receipt)
                    .toCompletableFuture());
            calls.add(nodes.keyspace(count)
                    .put(key, key, WriteOptions.acks(1))
                    .thenApply(WriteResult::receipt)
                    .toCompletableFuture());
            nodes.world.runFor(Duration.ofMillis(1));
        }
        nodes.world.runFor(Duration.ofSeconds(10));

        assertEquals(
                List.of(),
                calls.stream()
                        .filter(call -> !call.isCompletedExceptionally())
                        .map(call -> call.getNow(null))
                        // A put that was forwarded to a survivor is safe.
                        .filter(receipt -> receipt.ringEpoch() == 1)
                        .toList());
        IntStream.of(lost).forEach(this::assertRefused);
        assertEquals(Standing.OWNER, nodes.annulus(1).ring().standing());
    }

    @Test
    void lostNodeJoinsOnlyOnAnEmptyDirectory() {
        found(3);
        String directory = Long.toHexString(nodes.member(2).storeId());
        nodes.node(3).store().backUp();
        recoverWithout(2, 3);
        nodes.node(3).restore();
        IntStream.of(2, 3).forEach(i -> nodes.node(i).restart());
        nodes.world.runFor(Duration.ofSeconds(5));

        assertEquals(Optional.of("n2"), nodes.ring(1).agreed().get("given-up/" + directory), "the stored form");
        assertEquals(Optional.of("1001"), nodes.ring(1).agreed().get("recovered"), "the stored form");
        assertRefused(3);
        assertTrue(nodes.refusal(nodes.topology(1).add(new RingChange.Join(nodes.member(2))))
                .contains("empty data directory"));

        nodes.node(3).die();
        nodes.node(2).stop();
        nodes.node(2).wipe();
        nodes.node(2).restart();
        nodes.awaitAllUp();
        nodes.await(nodes.topology(1).add(new RingChange.Join(nodes.member(2))));
        nodes.await(nodes.topology(1).commit(false));
        nodes.awaitAllUp();
        assertEquals("value", nodes.get(2, "key"));
    }

    @Test
    void survivorIgnoresALaterRingOfTheLostNodes() {
        found(3);
        recoverWithout(2, 3);
        nodes.node(1).stop();
        nodes.node(2).restart();
        nodes.world.runFor(Duration.ofSeconds(10));
        recover(2);
        nodes.await(nodes.topology(2).add(new RingChange.Reweigh(id(2), 2, "r2")));
        nodes.await(nodes.topology(2).commit(true));

        nodes.node(1).restart();
        nodes.world.runFor(Duration.ofSeconds(10));

        assertEquals(List.of(nodes.member(1)), nodes.ring(1).members());
        assertEquals("value", nodes.get(1, "key"));
    }

    private void assertRefused(int i) {
        RingState state = nodes.annulus(i).ring();
        assertEquals(Standing.CONFLICT, state.standing());
        assertTrue(state.explanation().contains("kv:recover gave up"), state.explanation());
    }

    private void recoverWithout(int... lost) {
        IntStream.of(lost).forEach(i -> nodes.node(i).crash());
        nodes.world.runFor(Duration.ofSeconds(10));
        recover(1);
    }

    private void found(int count) {
        nodes = new WholeNodes(count, count, new Seams() {
            @Override
            public int featureLevel(SimulatedNode node, int real) {
                return old ? FeatureLevel.FIRST : real;
            }
        });
        nodes.put(1, "key", "value", ALL);
    }

    private void lose(int... lost) {
        IntStream.of(lost).forEach(i -> nodes.node(i).die());
        nodes.world.runFor(Duration.ofSeconds(10));
    }

    private void recover(int i) {
        nodes.await(nodes.topology(i).recover(nodes.await(nodes.topology(i).planRecovery())));
        nodes.until(() -> nodes.await(nodes.topology(i).jobs()).stream()
                .allMatch(job -> job.state() == RingJob.State.DONE || job.state() == RingJob.State.CANCELLED));
        nodes.awaitAllUp();
    }
}
