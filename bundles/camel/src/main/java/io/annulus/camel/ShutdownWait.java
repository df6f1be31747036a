package io.annulus.camel;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.ShutdownStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for exchanges by polling, as Camel's own shutdown does, and for at most its timeout. A step cannot be forced to end, so without that limit a
 * stopped context could keep a route from running on any node.
 */
final class ShutdownWait {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownWait.class);
    private static final long POLL_MILLIS = 20;

    private ShutdownWait() {}

    static long timeoutMillis(CamelContext context) {
        ShutdownStrategy shutdown = context.getShutdownStrategy();
        return shutdown.getTimeUnit().toMillis(shutdown.getTimeout());
    }

    static void whileBusy(CamelContext context, String what, BooleanSupplier isBusy) {
        if (!isBusy.getAsBoolean()) {
            return;
        }
        long timeoutMillis = timeoutMillis(context);
        long start = System.nanoTime();
        try {
            while (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) < timeoutMillis) {
                Thread.sleep(POLL_MILLIS);
                if (!isBusy.getAsBoolean()) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        LOG.warn(
                "The exchanges of {} have not ended, and another node may now take over. Camel's shutdown timeout is {} ms.",
                what,
                timeoutMillis);
    }
}
