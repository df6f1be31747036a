package io.annulus.benchmarks.transport;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.FragmentHandler;
import io.annulus.rig.load.LatencyHistogram;
import io.annulus.runtime.system.RunningJvm;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/** The floor: Aeron alone, with a driver thread and an application thread on each side, which back off when idle. */
final class BareAeron implements AutoCloseable {

    private static final int STREAM = 1;
    private static final int REQUEST_BYTES = 100;
    private static final int BATCH = 64;
    private static final int SPINS = 10;
    private static final int YIELDS = 5;
    private static final long LEAST_PARK_NANOS = 1_000;
    private static final long MOST_PARK_NANOS = 1_000_000;

    private final MediaDriver driver;
    private final Aeron aeron;
    private final Subscription incoming;
    private final ExclusivePublication outgoing;
    private LatencyHistogram latencies = LatencyHistogram.local();
    private long answered;

    BareAeron(Path directory, int port, int peer) {
        // The original Agrona links to this package.
        if (!new RunningJvm().open("jdk.internal.misc")) {
            throw new IllegalStateException("Start the JVM with --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED.");
        }
        driver = MediaDriver.launchEmbedded(new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("bare-" + port).toString())
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(idle()));
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .idleStrategy(idle()));
        incoming = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:" + port, STREAM);
        outgoing = aeron.addExclusivePublication("aeron:udp?endpoint=127.0.0.1:" + peer + "|mtu=8192", STREAM);
    }

    private static IdleStrategy idle() {
        return new BackoffIdleStrategy(SPINS, YIELDS, LEAST_PARK_NANOS, MOST_PARK_NANOS);
    }

    /** Sends back what comes, until the process ends. */
    void echo() {
        FragmentHandler handler = (buffer, offset, length, header) -> {
            while (outgoing.offer(buffer, offset, length) < 0) {
                Thread.onSpinWait();
            }
        };
        IdleStrategy idle = idle();
        while (true) {
            idle.idle(incoming.poll(handler, BATCH));
        }
    }

    /** Asks for some seconds, the first of which does not count. */
    Timing run(int window, int seconds) {
        UnsafeBuffer request = new UnsafeBuffer(new byte[REQUEST_BYTES]);
        FragmentHandler handler = (buffer, offset, length, header) -> {
            latencies.record(System.nanoTime() - buffer.getLong(offset));
            answered++;
        };
        long sent = answered;
        long counted = answered;
        long begin = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        long end = begin + TimeUnit.SECONDS.toNanos(seconds);
        boolean counts = false;
        IdleStrategy idle = idle();
        for (long now = System.nanoTime(); now < end || answered < sent; now = System.nanoTime()) {
            if (!counts && now >= begin) {
                counts = true;
                latencies = LatencyHistogram.local();
                counted = answered;
            }
            int work = 0;
            while (now < end && sent - answered < window) {
                request.putLong(0, System.nanoTime());
                if (outgoing.offer(request) < 0) {
                    break;
                }
                sent++;
                work++;
            }
            idle.idle(work + incoming.poll(handler, BATCH));
        }
        return Timing.of(latencies, answered - counted, end - begin);
    }

    @Override
    public void close() {
        aeron.close();
        driver.close();
    }
}
