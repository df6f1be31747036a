package io.annulus.maps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.OverloadedException;
import io.annulus.api.Receipt;
import io.annulus.spi.map.MapHost;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RetriesTest {
    private long nowMillis;

    private final MapHost host = (MapHost) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {MapHost.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("nanos")) {
                    return TimeUnit.MILLISECONDS.toNanos(nowMillis);
                }
                nowMillis += (Long) arguments[0];
                return CompletableFuture.allOf();
            });

    @Test
    void anEstimateBeyondTheDeadlineOnlyDelaysTheNextAttempt() {
        CompletionStage<String> call = new Retries(host, 15_000)
                .run(() -> nowMillis < 12_000 ? refusal() : CompletableFuture.completedFuture("served"));

        assertEquals("served", call.toCompletableFuture().join());
    }

    @Test
    void aLastingOverloadFailsTheCallAtItsDeadline() {
        CompletionStage<Throwable> failure =
                new Retries(host, 15_000).run(RetriesTest::refusal).handle((none, cause) -> Retries.causeOf(cause));

        assertInstanceOf(
                OverloadedException.class, failure.toCompletableFuture().join());
        assertTrue(nowMillis > 14_000 && nowMillis <= 15_000, nowMillis + " ms");
    }

    private static CompletionStage<String> refusal() {
        return CompletableFuture.failedFuture(new OverloadedException("Busy.", Receipt.none(0), 10_000));
    }
}
