package io.annulus.rig.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LoadDriverTest {

    @Test
    void readingBackFindsTheWriteThatIsNotKept() {
        AcknowledgedWrites writes = new AcknowledgedWrites();
        List.of(0, 1, 2).forEach(key -> writes.add("put", key, reader -> CompletableFuture.completedStage(key != 1)));

        assertEquals(List.of(writes.all().get(1)), AcknowledgedWrites.lacking(writes.all(), null));
    }

    @Test
    void failuresAreCountedAndTheRunGoesOn() {
        LoadDriver.Outcome outcome = LoadDriver.run(10, 2, LoadDriverTest::failIfOdd);

        assertEquals(10, outcome.latencies().count());
        assertEquals(5, outcome.failures().total());
    }

    @Test
    void strictRunEndsAtItsFirstFailure() {
        Exception failure = assertThrows(
                IllegalStateException.class, () -> LoadDriver.runOrThrow(10, 2, LoadDriverTest::failIfOdd));

        assertTrue(failure.getMessage().contains("[1 times IOException: Refused."), failure.getMessage());
    }

    @Test
    void latencyOfAPacedLoadCountsFromTheDueTime() {
        long minuteNanos = TimeUnit.MINUTES.toNanos(1);
        LoadDriver.Outcome outcome =
                LoadDriver.pace(System.nanoTime() - minuteNanos, 1, i -> i < 3, LoadDriverTest::failIfOdd);

        assertEquals(3, outcome.operations());
        assertTrue(outcome.latencies().percentile(100) >= minuteNanos);
    }

    private static CompletionStage<?> failIfOdd(int number) {
        return number % 2 == 0 ? CompletableFuture.allOf() : CompletableFuture.failedStage(new IOException("Refused."));
    }
}
