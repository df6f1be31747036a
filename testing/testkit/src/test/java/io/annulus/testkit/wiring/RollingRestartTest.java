package io.annulus.testkit.wiring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.DrainStatus;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.message.Message;
import io.annulus.api.message.TrafficKind;
import io.annulus.api.message.Verb;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.MessageHandler;
import io.annulus.api.runtime.Messenger;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** A clean restart fails no request at other nodes. */
final class RollingRestartTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private SimulatedWorld world;
    private List<SimulatedAnnulus> nodes;
    private MixedLoad load;

    /** For how long after a start a node loses all requests, as a real one does until its handlers and streams exist. */
    private Duration deafness = Duration.ZERO;

    @Test
    void ownersRestartInTurn() {
        start(1, 3);
        nodes.subList(0, 3).forEach(this::restart);
        assertNothingFailed();
    }

    @Test
    void ownersLoseRequestsWhileTheyStart() {
        start(2, 3);
        deafness = Duration.ofMillis(500);
        nodes.subList(0, 3).forEach(this::restart);
        assertNothingFailed();
    }

    @Test
    void theNextNodeIsStoppedBeforeItHasHeardOfTheLastOnesReturn() {
        start(9, 3);
        SimulatedNode first = nodes.get(0).node();
        first.stop();
        List<Cancellable> cuts = nodes.stream()
                .map(SimulatedAnnulus::node)
                .filter(node -> node != first && node != nodes.get(2).node())
                .map(node -> world.network().cut(first, node))
                .toList();
        first.restart();
        assertTrue(world.runUntil(() -> isReady(nodes.get(0)), LIMIT));
        cuts.forEach(Cancellable::cancel);
        nodes.get(1).node().stop();
        assertNothingFailed();
    }

    @Test
    void anOwnerThatHasJustRestartedServesItsClientsWhileTheNextOneRestarts() {
        start(Long.getLong("annulus.seed", 8), 4);
        assertNothingFailed();
        restart(nodes.get(0));
        load = new MixedLoad(nodes.get(0));
        nodes.subList(1, 3).forEach(this::restart);
        assertNothingFailed();
    }

    @Test
    void mostMembersHearOfTheStopThroughOthers() {
        start(3, 12);
        deafness = Duration.ofMillis(300);
        nodes.subList(0, 2).forEach(this::restart);
        assertNothingFailed();
    }

    @Test
    void aStopWaitsForAMemberThatIsSlowToHearOfIt() {
        start(4, 3);
        SimulatedNode client = nodes.get(3).node();
        client.pause(Duration.ofMillis(600));
        nodes.get(0).node().stop();
        world.runFor(Duration.ofMillis(700));
        assertNothingFailed();
    }

    @Test
    void aNodeThatWasDrainedBeforeStopsAsCleanly() {
        start(7, 3);
        CompletableFuture<DrainStatus> drained =
                nodes.get(0).annulus().orElseThrow().drain(5_000).toCompletableFuture();
        until(drained::isDone);
        world.runFor(Duration.ofMillis(100));
        assertEquals(4, nodes.get(3).annulus().orElseThrow().status().membersUp());
        restart(nodes.get(0));
        assertNothingFailed();
    }

    @Test
    void aLostFarewellIsRepeated() {
        start(5, 3);
        long lostUntil = world.nanos() + Duration.ofMillis(400).toNanos();
        world.network().deliverOnly((from, message) -> message.verb() != Verb.GOSSIP || world.nanos() > lostUntil);
        nodes.get(0).node().stop();
        world.runFor(Duration.ofMillis(100));
        assertNothingFailed();
    }

    @Test
    void aNodeThatNobodyAnswersStopsAllTheSame() {
        start(6, 3);
        assertNothingFailed();
        world.network().isolate(nodes.get(0).node());
        long before = world.nanos();
        nodes.get(0).node().stop();
        assertTrue(world.nanos() - before < Duration.ofSeconds(4).toNanos());
    }

    /** Starts owners, and a client node that runs the load. */
    private void start(long seed, int owners) {
        world = new SimulatedWorld(seed);
        Seams seams = new Seams() {
            @Override
            public Messenger messenger(SimulatedNode node, Messenger real) {
                return new LateMessenger(real, world, world.nanos() + deafness.toNanos());
            }
        };
        nodes = world.addRing("n", owners, 1).stream()
                .map(node -> new SimulatedAnnulus(node, new Wiring(MixedLoad.KEYSPACES, List.of(), List.of()), seams))
                .toList();
        until(() -> nodes.stream().allMatch(this::isReady));
        world.runFor(Duration.ofSeconds(3));
        load = new MixedLoad(nodes.get(owners));
        world.runFor(Duration.ofMillis(100));
    }

    /** Returns as soon as the node itself reports that it is ready. */
    private void restart(SimulatedAnnulus node) {
        node.node().stop();
        world.runFor(Duration.ofMillis(50));
        node.node().restart();
        until(() -> isReady(node));
    }

    private boolean isReady(SimulatedAnnulus node) {
        if (!MixedLoad.serves(node)) {
            return false;
        }
        Annulus annulus = node.annulus().orElseThrow();
        return annulus.status().membersUp() == nodes.size()
                && annulus.diagnose().isEmpty();
    }

    private void assertNothingFailed() {
        world.runFor(deafness.plusMillis(100));
        until(load::stop);
        assertEquals(List.of(), load.failures());
        assertTrue(load.completed() > 100, load.completed() + " operations");
    }

    private void until(BooleanSupplier condition) {
        for (long end = world.nanos() + LIMIT.toNanos(); !condition.getAsBoolean(); ) {
            assertTrue(world.nanos() < end, "not within " + LIMIT);
            world.runFor(Duration.ofMillis(1));
        }
    }

    private record LateMessenger(Messenger real, SimulatedWorld world, long hearsFromNanos) implements Messenger {

        @Override
        public boolean send(Endpoint to, Message message) {
            return real.send(to, message);
        }

        @Override
        public Cancellable listen(Set<Verb> verbs, MessageHandler handler) {
            return real.listen(verbs, (from, message) -> {
                if (message.verb().traffic() == TrafficKind.CONTROL || world.nanos() >= hearsFromNanos) {
                    handler.onMessage(from, message);
                }
            });
        }

        @Override
        public Endpoint local() {
            return real.local();
        }
    }
}
