package io.annulus.repair;

import static io.annulus.simulator.fake.Completions.succeeding;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.message.SumsRequest;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.fake.Seeds;
import io.annulus.spi.repair.MissedWrites;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CatchUpRoundTest {

    private static final int KEYS = 40;
    private static final int HELD_ARC = 1;

    private final Movers movers = new Movers(Seeds.seed()).start();
    private final SimulatedNode asker = movers.nodes.get(0);
    private final MissedWrites missed = new MissedWrites(asker.storage().system());
    private final List<Integer> askedArcs = new ArrayList<>();
    private boolean isHeld = true;

    @Test
    void aFurtherReportRepeatsOnlyWhatTheRoundHasBegun() {
        movers.world.network().deliverOnly((from, message) -> {
            if (message instanceof SumsRequest request
                    && request.group() == SumsRequest.WHOLE_ARC
                    && request.arc() >= 0) {
                askedArcs.add(request.arc());
                return !isHeld || request.arc() != HELD_ARC;
            }
            return true;
        });
        asker.run(() -> missed.report(succeeding()));
        assertTrue(movers.world.runUntil(() -> askedArcs.contains(HELD_ARC), Duration.ofMinutes(1)));

        IntStream.range(0, KEYS).forEach(i -> movers.put(movers.nodes.get(1 + i % 2), "key" + i, i));
        asker.run(() -> missed.report(succeeding()));
        askedArcs.clear();
        isHeld = false;
        assertTrue(movers.world.runUntil(() -> missed.pending().isEmpty(), Duration.ofMinutes(5)));

        IntStream.range(0, KEYS).forEach(i -> assertEquals(Set.of(i), Movers.held(asker, "key" + i)));
        assertEquals(List.of(1, 1, 2, 2, 3, 3, 0, 0, 1), askedArcs);
    }

    @Test
    void theReportsOfAFullNodeDoNotKeepItsRoundRunning() {
        movers.world.network().deliverOnly((from, message) -> {
            if (message instanceof SumsRequest request) {
                askedArcs.add(request.arc());
            }
            return true;
        });
        IntStream.range(0, KEYS).forEach(i -> movers.put(movers.nodes.get(1), "key" + i, i));
        asker.store().setRoom(OptionalLong.of(-1));

        int quietSeconds = 0;
        for (int second = 0; second < 600 && quietSeconds < 50; second++) {
            askedArcs.clear();
            asker.run(() -> missed.report(succeeding()));
            movers.world.runFor(Duration.ofSeconds(1));
            quietSeconds = askedArcs.isEmpty() ? quietSeconds + 1 : 0;
        }

        assertEquals(50, quietSeconds);
        assertTrue(missed.pending().isPresent());
    }
}
