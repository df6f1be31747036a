package io.annulus.itests.general;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.annulus.api.WriteOptions;
import io.annulus.testkit.wiring.Seams;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Shows the final reads two regions that differ. */
class AuditTest {

    private static final Key KEY = new Key(Space.CAUSAL, "key");

    private final Stage stage = new Stage(
            new Plan(2, Set.of(Ingredient.CAUSAL, Ingredient.REGIONS, Ingredient.PURGE)), Seams.NONE, line -> {});
    private final Region east = stage.regions.get(0);
    private final Region west = stage.regions.get(1);
    private final Linking linking = new Linking(stage);
    private final Writes writes = new Writes(stage);

    @BeforeEach
    void putInWestDuringACut() {
        stage.world.runFor(Duration.ofSeconds(4));
        // Nodes that have started together also purge at the same moment.
        IntStream.rangeClosed(1, west.nodes.size()).forEach(west.rig::restart);
        stage.world.runFor(Duration.ofSeconds(4));
        linking.begin();
        assertTrue(catchUp());
        cut();
        write(west, writes.newValue());
    }

    @Test
    void theRemovalOfAPassedOverValueMayStillBeOnItsWay() {
        passOverAndAwaitFirstRemoval();

        new Audit(stage, linking, this::catchUp).run("the final read");

        assertEquals(List.of(), stage.violations());
    }

    @Test
    void aRemovalMustHaveArrivedOnceTheRegionsHaveCaughtUp() {
        passOverAndAwaitFirstRemoval();
        cut();

        new Audit(stage, linking, () -> true).run("the final read");

        assertDiverged();
    }

    @Test
    void aCurrentValueGetsNoFurtherWait() {
        new Audit(stage, linking, () -> fail("The audit has waited.")).run("the final read");

        assertDiverged();
    }

    private void assertDiverged() {
        assertEquals(
                List.of("diverged", "diverged"),
                stage.violations().stream().map(text -> text.split(":")[0]).toList());
    }

    private void passOverAndAwaitFirstRemoval() {
        write(east, Optional.empty());
        stage.links.heal();
        assertTrue(catchUp());
        assertEquals(List.of(Set.of("v1"), Set.of("v1")), List.of(valuesIn(east), valuesIn(west)));
        long endNanos = stage.world.nanos() + Duration.ofMinutes(1).toNanos();
        while (valuesIn(east).equals(valuesIn(west))) {
            assertTrue(stage.world.nanos() < endNanos, "No region has removed the value before the other.");
            stage.world.runFor(Duration.ofMillis(20));
        }
    }

    private void cut() {
        stage.links.set(east.name, west.name, true);
        stage.links.set(west.name, east.name, true);
    }

    private boolean catchUp() {
        RegionWaits waits = new RegionWaits(stage, linking);
        return stage.poll(() -> linking.catchUp(waits).isEmpty(), Duration.ofMinutes(1));
    }

    /** Waits for longer than the clocks may differ. */
    private void write(Region region, Optional<String> value) {
        CompletableFuture<Write> done = new CompletableFuture<>();
        writes.write(
                call(region), KEY, value, Set.of(), WriteOptions.defaults(), (write, result) -> done.complete(write));
        stage.command("write", () -> done).orElseThrow();
        stage.world.runFor(Duration.ofSeconds(2));
    }

    private Set<String> valuesIn(Region region) {
        Call call = call(region);
        return stage.command("read", () -> Reads.fetch(call, KEY, call.fullRead()))
                .orElseThrow()
                .values();
    }

    private Call call(Region region) {
        return Call.at(stage, region, Space.CAUSAL).orElseThrow();
    }
}
