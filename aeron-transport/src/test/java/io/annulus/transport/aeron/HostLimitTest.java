package io.annulus.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HostLimitTest {

    private final MovableTime time = new MovableTime();
    private final HostLimit limit = new HostLimit(time);

    @Test
    void aLackOfDescriptorsIsAProblemUntilItHasNotRecurredForAWhile() {
        limit.noteIfOutOfDescriptors(new IllegalStateException());
        assertEquals(Optional.empty(), limit.problem());

        limit.noteIfOutOfDescriptors(
                new UncheckedIOException("no stream", new IOException("1.logbuffer: Too many open files")));
        assertTrue(limit.problem().orElseThrow().message().contains("ulimit -n"));

        time.moveOn(TimeUnit.SECONDS.toNanos(15));
        assertEquals(Optional.empty(), limit.problem());
    }
}
