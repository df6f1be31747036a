package io.annulus.itests.scenario.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.RingState.Standing;
import io.annulus.rig.sim.SimulatedDns;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A node that has lost members advises only the commands that work in its state. */
class LossAdviceTest {
    private static final Pattern COMMAND = Pattern.compile("kv:(replace|remove|join|recover|restore)");

    @Test
    void lastingMembersAreReplacedOnlyWhileTheVotersHaveAMajority() {
        SimulatedRing ring = SimulatedRing.of(3).start();
        ring.node(3).kill();
        ring.seconds(5);
        assertAdvises(ring.refusal(ring.topology(1).planRecovery()), "kv:replace", "kv:remove");
        ring.node(2).kill();
        ring.until(() -> ring.hasProblem(1, "reads"));
        assertAdvises(ring.annulus(1).problems().toString(), "kv:recover");
    }

    @Test
    void aDisposableMinorityNeedsNoCommand() {
        Deployment app = new Deployment(Deployment.disposable());
        app.scaleTo(3);
        app.kill(3);
        app.ring.seconds(5);
        String refusal = app.ring.refusal(app.ring.topology(1).planRecovery());
        assertAdvises(refusal);
        assertTrue(refusal.contains("removed automatically"), refusal);
    }

    @Test
    void theWaitForLeasesAfterARecoveryIsReportedBeforeAnyRequest() {
        Deployment app = new Deployment(Deployment.disposable());
        app.scaleTo(3);
        app.ring
                .await(app.locks(2).leases().acquire("job", "n2", Duration.ofSeconds(30), Duration.ofSeconds(9)))
                .orElseThrow();
        List.of(2, 3).forEach(app::kill);
        app.ring.until(() -> app.ring.hasProblem(1, "voters"));
        assertAdvises(app.ring.annulus(1).problems().toString(), "kv:recover");
        app.ring.recover(1);
        for (int i = 0; i < 20; i++) {
            app.ring.seconds(2);
            String problem = app.ring.problems(1, "leases").toString();
            assertTrue(problem.contains("--holders-stopped"), i + ": " + problem);
            assertFalse(problem.contains("Start"), problem);
        }
    }

    @Test
    void membersThatAreDeclaredDeadNeedNoSecondRecovery() {
        Deployment app = new Deployment(Deployment.disposable());
        app.scaleTo(3);
        List.of(2, 3).forEach(app::kill);
        app.ring.until(() -> app.ring.hasProblem(1, "voters"));
        app.ring.await(
                app.ring.topology(1).recover(app.ring.await(app.ring.topology(1).planRecovery())));
        assertAdvises(app.ring.refusal(app.ring.topology(1).planRecovery()));
    }

    @Test
    void anEmptyStartNeedsNoCommand() {
        Deployment app = new Deployment(Deployment.disposable());
        app.scaleTo(3);
        int client = app.start(0);
        app.awaitReady();
        app.instances.remove(Integer.valueOf(1));
        app.ring.node(1).kill();
        List.of(2, 3).forEach(app::kill);
        app.ring.until(() -> app.ring.hasProblem(client, "voters"));
        assertAdvises(app.ring.annulus(client).problems().toString());
        assertAdvises(app.ring.refusal(app.ring.topology(client).planRecovery()));

        app.scaleTo(4);
        app.ring.node(1).restart();
        app.ring.until(() -> app.ring.at(1).annulus().isPresent() && app.ring.standing(1) == Standing.CONFLICT);
        assertAdvises(app.ring.explanation(1));
        assertTrue(app.ring.explanation(1).contains("started empty"));
    }

    @Test
    void aLinkedRingStartsEmptyOnlyOnceNoNodeKnowsIt() {
        SimulatedRegions rings = new SimulatedRegions();
        SimulatedDns dns = new SimulatedDns();
        SimulatedRegion east = rings.region(
                "east", SimulatedRing.of(3).set("disposable.members", 3).seams(dns));
        SimulatedRegion west = rings.region("west", SimulatedRing.of(1));
        dns.answer(asker -> east.machines(east.running()));
        east.add(0, Stream.of(SimulatedDns.SEED));
        rings.link(east, west);
        east.put("cart", "tea");
        west.catchUp(east);
        east.machines(east.founders()).forEach(SimulatedNode::kill);
        rings.until(() -> east.hasProblem(4, "voters"));

        String advice = east.problems(4, "voters").toString();
        assertTrue(advice.contains("new directories, and add its links again. Keep the old"), advice);

        east.node(4).kill();
        for (SimulatedNode node : east.machines(List.of(1, 2, 3, 4))) {
            node.wipe();
            node.moveTo(node.settings().endpoint(), List.of(SimulatedDns.SEED));
            node.restart();
        }
        east.untilAll("the empty start", east::serves);
        east.add(east.linkTo(west));
        east.catchUp(west);
        assertEquals(Set.of("tea"), east.get("cart"));
    }

    private static void assertAdvises(String text, String... commands) {
        assertEquals(
                List.of(commands),
                COMMAND.matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .toList(),
                text);
    }
}
