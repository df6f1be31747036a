package io.annulus.itests.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.itests.mutants.ConsistencyBugs;
import io.annulus.testkit.wiring.Seams;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Watches, the change feed and iteration on whole nodes. The system property {@code annulus.notification.runs} sets the number of seeds. */
class NotificationSeedsTest {
    private static final long FIRST = Long.getLong("annulus.seed", 1);
    private static final long RUNS = Long.getLong("annulus.notification.runs", 40);

    @Test
    void finalValuesAreSeenAndNoWriteOrStableKeyIsMissed() {
        List<NotificationRun.Result> results = LongStream.range(FIRST, FIRST + RUNS)
                .mapToObj(seed -> {
                    NotificationRun.Result result = NotificationRun.of(seed, Seams.NONE);
                    assertEquals(List.of(), result.violations(), "seed " + seed);
                    return result;
                })
                .toList();

        assertTrue(results.stream().mapToInt(NotificationRun.Result::notices).sum() > 10 * RUNS);
        assertTrue(results.stream().mapToInt(NotificationRun.Result::fed).sum() > 10 * RUNS);
        assertTrue(results.stream().mapToInt(NotificationRun.Result::iterations).sum() > RUNS);
    }

    @Test
    void theCheckerFindsAFeedThatHidesItsGaps() {
        assertTrue(LongStream.range(FIRST, FIRST + 200)
                .anyMatch(seed -> NotificationRun.of(seed, ConsistencyBugs.hiddenGaps()).violations().stream()
                        .anyMatch(text -> text.contains("nor a gap"))));
    }
}
