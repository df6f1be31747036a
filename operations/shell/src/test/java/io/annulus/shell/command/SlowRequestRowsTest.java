package io.annulus.shell.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Operation;
import io.annulus.spi.loop.SlowRequest;
import io.annulus.spi.loop.Wait;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SlowRequestRowsTest {

    private final SlowRequest request = new SlowRequest(
            "users",
            Operation.PUT,
            1_000,
            40_000_000,
            Map.of(Wait.CORE, 9_000_000L, Wait.SYNC_BEHIND_FLUSH, 30_000_000L, Wait.OTHER, 1_000_000L));

    @Test
    void theTableShowsTheLongestWaitFirstAndOmitsShortOnes() {
        assertEquals(
                List.of(
                        Instant.ofEpochSecond(1),
                        "users",
                        "put",
                        "40.0 ms",
                        "a sync behind a flush or compaction 30.0 ms, a free core 9.0 ms"),
                SlowRequestRows.row(request));
    }

    @Test
    void theJsonHasAllWaits() {
        assertEquals(
                Map.of("core", 9_000L, "sync-behind-flush", 30_000L, "other", 1_000L),
                SlowRequestRows.fields(request).get("waitMicros"));
    }
}
