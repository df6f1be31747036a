package io.annulus.itests.general;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.itests.mutants.HealthBugs;
import io.annulus.spi.message.Verb;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The checker finds a list that misses an outage, and one that keeps an old one. */
@Tag("slow")
class ProblemListsTest {

    private boolean isSilent;

    @Test
    void aTrueListPasses() {
        assertEquals(List.of(), violationsOfAnOutage(false, false));
    }

    @Test
    void aListThatLacksTheReportsOfOthersIsFound() {
        List<String> violations = violationsOfAnOutage(true, true);
        assertTrue(violations.stream().anyMatch(text -> text.endsWith("raises no alarm")), violations::toString);
    }

    @Test
    void aListThatKeepsAnOldReportIsFound() {
        List<String> violations = violationsOfAnOutage(false, true);
        assertTrue(
                violations.stream().anyMatch(text -> text.contains("an alarm without a fault")), violations::toString);
    }

    /** The requests of one node are lost, but not its gossip. */
    private List<String> violationsOfAnOutage(boolean isSilentDuring, boolean isSilentAfter) {
        Stage stage =
                new Stage(new Plan(1, Set.of(Ingredient.CAUSAL)), HealthBugs.silentWhile(() -> isSilent), line -> {});
        stage.pause(6_000, 6_000);
        new ProblemLists(stage, (call, hasFailed) -> {});
        Region region = stage.regions.getFirst();
        SimulatedAnnulus node = region.nodes.getFirst();
        isSilent = isSilentDuring;
        stage.world
                .network()
                .deliverOnly((from, message) ->
                        message.verb() != Verb.READ_REQUEST || !from.node().equals(Region.idOf(node)));
        Call.at(stage, region, node, Space.CAUSAL)
                .orElseThrow()
                .send(keyspace -> keyspace.get(new byte[1]), result -> {});
        stage.pause(30_000, 30_000);
        isSilent = isSilentAfter;
        stage.world.network().deliverOnly((from, message) -> true);
        stage.pause(30_000, 30_000);
        return stage.violations();
    }
}
