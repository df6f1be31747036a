package io.annulus.regions.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class UnsentTest {
    /** Ten seconds ago, a node with a fast clock delivered its hints to an owner with a slow one. */
    @Test
    void hintsCountWhileTheyMayBeInTheBacklogOfANodeWithASlowerClock() {
        assertEquals(60_000, lagMillis(9_000, new Unsent.Period(60_000, 11_000)));
    }

    @Test
    void hintsThatWereDeliveredWellBeforeTheOldestEntryDoNotCount() {
        assertEquals(9_000, lagMillis(9_000, new Unsent.Period(60_000, 12_000)));
        assertEquals(0, lagMillis(0, new Unsent.Period(Unsent.UNKNOWN, 10)));
    }

    private static long lagMillis(long backlogMillis, Unsent.Period hints) {
        return Unsent.lagMillis(List.of(new Unsent(backlogMillis, 1, List.of()), new Unsent(0, 1, List.of(hints))), 1);
    }
}
