package io.annulus.rig.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.OverloadedException;
import io.annulus.api.Receipt;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class FailureCountsTest {

    @Test
    void failuresThatDifferOnlyInNumbersAreOneKind() {
        FailureCounts counts = new FailureCounts();
        counts.add(new OverloadedException("12 in flight at node1.", Receipt.none(0)), 3);
        counts.add(new CompletionException(new OverloadedException("345 in flight at node1.", Receipt.none(0))), 71);
        counts.add(new IllegalStateException("Closed."), 4);

        assertEquals(3, counts.total());
        assertEquals(
                List.of(
                        "1 times IllegalStateException: Closed. By second: {0=1}",
                        "2 times OverloadedException (NOT_APPLIED): # in flight at node1. By second: {0=1, 70=1}"),
                counts.lines());
    }
}
