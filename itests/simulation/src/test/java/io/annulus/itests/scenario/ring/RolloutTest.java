package io.annulus.itests.scenario.ring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ReadOptions;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingState;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.Verb;
import io.annulus.spi.ring.AgreedValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances are replaced by others on empty disks, without any command. */
@Tag("slow")
class RolloutTest {

    private static final int REPLACEMENTS = 3 * Integer.getInteger("annulus.rollouts", 1);

    @ParameterizedTest
    @ValueSource(ints = {4, 2})
    void aRolloutFailsNoCall(int sizeInBetween) {
        Deployment app = Deployment.of(3);
        for (int i = 0; i < REPLACEMENTS; i++) {
            app.scaleTo(sizeInBetween);
            app.scaleTo(3);
        }
        app.assertIntact();
        assertEquals(List.of(), app.failures);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 2})
    void aRolloutSurvivesAKillInEachRound(int sizeInBetween) {
        Deployment app = Deployment.of(3);
        for (int i = 0; i < REPLACEMENTS; i++) {
            if (i % 3 == 0) {
                app.scaleTo(Math.max(3, sizeInBetween));
                app.kill(app.instances.get(0));
            } else {
                app.scaleTo(sizeInBetween);
            }
            app.scaleTo(3);
        }
        app.assertIntact();
    }

    @Test
    void scalingLosesNothingBeforeZeroAndTokensRiseAfterIt() {
        Deployment app = Deployment.of(3);
        for (int size : List.of(1, 6)) {
            app.scaleTo(size);
            assertEquals(size, app.ring.ring(app.instances.get(0)).owningMembers());
            app.assertIntact();
        }
        app.scaleTo(0);
        assertStartsEmpty(app);
    }

    @Test
    void aClientAndANewcomerThatOutliveAllMembersFollowTheEmptyStart() {
        Deployment app = Deployment.of(3);
        app.start(0);
        int newcomer = app.start();
        app.ring.until(() -> app.ring.serves(newcomer) && app.ring.standing(newcomer) == RingState.Standing.JOINING);
        app.ring.world.runFor(Duration.ofMillis(300));
        List.of(1, 2, 3).forEach(app::kill);
        app.ring.seconds(10);
        assertTrue(app.ring.hasProblem(newcomer, "disposable"));
        assertStartsEmpty(app);
    }

    private static void assertStartsEmpty(Deployment app) {
        List<String> lost = app.acceptLoss();
        app.scaleTo(app.instances.size() + 3);
        app.assertIntact();
        int last = app.ring.nodes().size();
        assertTrue(app.ring.explanation(last).contains("started empty"));
        lost.forEach(key ->
                assertTrue(app.ring.get(last, key, ReadOptions.all()).value().isEmpty(), key));
    }

    @Test
    void aHandoverTakesFewRequestsAndGoesBeforeTheNextJoin() {
        Deployment app = Deployment.of(4);
        app.ring.seconds(15);
        List<Message> requests = new ArrayList<>();
        app.ring
                .world
                .network()
                .deliverOnly((from, message) -> message.verb() != Verb.HANDOVER_REQUEST || requests.add(message));
        int newcomer = app.start();

        app.stop(List.of(1));

        assertTrue(requests.size() <= 12, requests.size() + " requests");
        assertEquals(RingState.Standing.CLIENT, app.ring.standing(newcomer));
        app.awaitReady();
        app.assertIntact();
    }

    @Test
    void aHandoverToMoreOwnersThanReplicasJoinsNeighbouringArcs() {
        Deployment app = new Deployment(Deployment.disposable());
        app.scaleTo(5);
        app.ring.each(1_000, key -> app.ring.keyspace(1).put(("key" + key).getBytes(UTF_8), new byte[1]));
        List<Message> requests = new ArrayList<>();
        app.ring
                .world
                .network()
                .deliverOnly((from, message) -> message.verb() != Verb.HANDOVER_REQUEST || requests.add(message));

        app.scaleTo(4);

        assertTrue(requests.size() < 1 << app.ring.ring(2).arcBits(), requests.size() + " requests");
    }

    @Test
    void theRateLimitOfRepairsDoesNotDelayAStop() {
        Deployment app = new Deployment(Deployment.disposable().set("annulus.repair/bytes.per.second", 65_536));
        app.scaleTo(3);
        app.ring.each(100, key -> app.ring.keyspace(1).put(("key" + key).getBytes(UTF_8), new byte[20_000]));
        long start = app.ring.world.nanos();

        app.scaleTo(1);

        assertTrue(app.ring.secondsSince(start) < 15);
    }

    @Test
    void aPlanThatEventsHaveOvertakenHoldsUpNoJoin() {
        Deployment app = Deployment.of(3);
        app.ring.await(app.ring.topology(1).add(new RingChange.Remove(app.ring.id(3))));
        app.kill(3);

        app.scaleTo(3);

        app.assertIntact();
    }

    @Test
    void allAreReplacedAtOnce() {
        Deployment app = Deployment.of(3);
        IntStream.range(0, 3).forEach(any -> app.start());
        app.scaleTo(3);
        app.assertIntact();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void membersReturnUnderTheirNames(int disposableMembers) {
        Deployment app = new Deployment(Deployment.lasting(3)
                .set("disposable.members", disposableMembers)
                .set("readmit.seconds", 10));
        app.awaitReady();
        app.work();
        for (int i = 1; i <= 3; i++) {
            app.ring.seconds(2);
            app.ring.loseDisk(i);
            app.awaitReady();
        }
        app.ring.stopAndStart(1);
        app.awaitReady();
        app.awaitOwners(3);
        app.assertIntact();
    }

    @Test
    void clientsComeAndGoBesideLastingMembers() {
        Deployment app = new Deployment(Deployment.lasting(3));
        app.work();
        for (int i = 0; i < REPLACEMENTS; i++) {
            int client = app.start(0);
            app.awaitReady();
            app.ring
                    .await(app.locks(client).leases().acquire("own" + i, "client", Deployment.LEASE, Deployment.LEASE))
                    .orElseThrow();
            app.ring.loseDisk(client);
            app.awaitReady();
            app.ring.seconds(2);
            app.kill(client);
        }
        app.ring.until(
                "the ring to forget the clients",
                () -> AgreedValues.of(app.ring.ring(1)).get("leases/holders").equals(Optional.of("n1 n2 n3")));
        app.assertIntact();
        assertEquals(List.of(), app.failures);
    }

    @Test
    void aMemberOfWeightZeroIsReadyOnAnEmptyDisk() {
        Deployment app = new Deployment(Deployment.lasting(3));
        int client = app.start(0);
        app.awaitReady();
        app.ring.change(app.ring.joining(client));
        app.work();
        app.ring.loseDisk(client);
        app.awaitReady();
        app.assertIntact();
    }
}
