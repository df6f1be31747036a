package io.annulus.testkit.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.message.Message;
import io.annulus.api.message.Verb;
import io.annulus.api.ring.RingChange;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.MessageHandler;
import io.annulus.api.runtime.Messenger;
import io.annulus.simulator.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Each kind of trouble shows on whole nodes, with advice that fits, and goes when its cause does. */
class NodeProblemsTest {

    private static final byte[] KEY = "key".getBytes(UTF_8);

    private final WholeNodes nodes = new WholeNodes(27, 3, new Seams() {});

    @Test
    void nodesThatAreUpButNotAdmittedAreNotCalledMissing() {
        loseDisk(2);
        assertTrue(problem(2, Problem.STANDING).contains("AMNESIAC"));
        assertTrue(nodes.annulus(2).status().serving());

        loseDisk(3);
        assertTrue(problem(1, Problem.READS).contains("[n2, n3] are up but not admitted"));
        assertFalse(nodes.annulus(1).status().serving());
        assertTrue(problem(1, Problem.VOTERS).contains("data directories of [n2, n3]"));
        String error = nodes.refusal(nodes.keyspace(1).get(KEY));
        assertTrue(error.contains("not admitted to reads") && !error.contains("Start the missing"), error);
    }

    @Test
    void lostVotersAndOwnersShowWhileTheNodeServesWhatItCan() {
        nodes.node(3).kill();
        nodes.world.runFor(Duration.ofSeconds(15));
        assertEquals(List.of(), nodes.annulus(1).problems());

        nodes.node(2).kill();
        assertTrue(problem(1, Problem.VOTERS).contains("start [n2, n3]"));
        assertTrue(problem(1, Problem.READS).contains("100 % of the keys"));
        assertTrue(nodes.annulus(1).status().serving());
        assertTrue(nodes.refusal(nodes.keyspace(1).get(KEY)).contains("Start the missing nodes"));

        nodes.node(2).restart();
        nodes.until(() -> nodes.annulus(1).problems().isEmpty());
    }

    @Test
    void hintsThatAnOwnerDoesNotTakeShow() {
        nodes.node(3).kill();
        nodes.until(() -> nodes.annulus(1).status().membersUp() == 2);
        nodes.put(1, "key", "value", WriteOptions.acks(2));
        drop(Verb.HINT_OFFER, Verb.WRITE_REQUEST);
        nodes.node(3).restart();
        assertTrue(problem(1, Problem.HINTS).contains("handoff to n3"));

        drop();
        nodes.until(() -> nodes.annulus(1).problems().isEmpty());
    }

    @Test
    void aStalledJobShowsOnEveryNode() {
        nodes.put(1, "key", "value", WriteOptions.acks(3));
        nodes.add();
        nodes.awaitAllUp();
        drop(Verb.COPY_REQUEST);
        nodes.await(nodes.topology(1).add(new RingChange.Join(nodes.member(4))));
        nodes.await(nodes.topology(1).commit(false));
        for (int i = 1; i <= 4; i++) {
            String problem = problem(i, Problem.JOB);
            assertTrue(problem.contains("n4 is streaming 'default'"), problem);
        }

        drop();
        nodes.awaitAllUp();
        nodes.until(() -> nodes.annulus(2).problems().isEmpty());
    }

    @Test
    void aTransportThatIsTooSmallForTheRingShowsWhileTheNodeServes() {
        WholeNodes cramped = new WholeNodes(27, 3, new Seams() {
            @Override
            public Messenger messenger(SimulatedNode node, Messenger real) {
                return new Cramped(real);
            }
        });
        cramped.world.runFor(Duration.ofSeconds(2));

        assertEquals(
                List.of(Problem.degraded(Problem.RING_SIZE, "no room for 3")),
                cramped.annulus(1).diagnose());
        assertTrue(cramped.annulus(1).status().serving());
    }

    private record Cramped(Messenger real) implements Messenger {
        @Override
        public List<String> shortagesFor(int members) {
            return List.of("no room for " + members);
        }

        @Override
        public boolean send(Endpoint to, Message message) {
            return real.send(to, message);
        }

        @Override
        public Cancellable listen(Set<Verb> verbs, MessageHandler handler) {
            return real.listen(verbs, handler);
        }

        @Override
        public Endpoint local() {
            return real.local();
        }
    }

    private void loseDisk(int i) {
        nodes.node(i).kill();
        nodes.node(i).wipe();
        nodes.node(i).restart();
        nodes.awaitAllUp();
        nodes.world.runFor(Duration.ofSeconds(5));
    }

    private void drop(Verb... verbs) {
        Set<Verb> dropped = Set.of(verbs);
        nodes.world.network().deliverOnly((from, message) -> !dropped.contains(message.verb()));
    }

    /** Waits for a problem, and returns its message. */
    private String problem(int node, String kind) {
        Supplier<Optional<Problem>> found = () -> nodes.annulus(node).diagnose().stream()
                .filter(problem -> problem.kind().equals(kind))
                .findFirst();
        for (int second = 0; second < 120 && found.get().isEmpty(); second++) {
            nodes.world.runFor(Duration.ofSeconds(1));
        }
        return found.get().orElseThrow().message();
    }
}
