package io.annulus.transport.aeron;

import io.aeron.driver.Configuration;
import io.aeron.driver.CongestionControl;
import io.aeron.driver.CongestionControlSupplier;
import io.annulus.transport.TrafficClass;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Has Aeron measure now and then how long the way to the other end of a stream takes, there and back, and sizes the windows by it. Loop only. */
final class RoundTrips {

    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A window is wide enough for this rate, as far as the term and the socket buffer allow. */
    private static final long BYTES_PER_MICRO = 64;

    /** A busy machine delays some round trips, most of all a stream's first. Wider terms cost both nodes 12 MiB, so they need this many slow ones. */
    private static final int SAMPLES = 16;

    /** A nearby bulk stream gets up to this window from the spare room of the socket buffer, so that large values follow each other. */
    private static final int ROOMY_BYTES = 512 << 10;

    /** How long a stream does without that room after a loss, which may come from a full queue on its path. */
    private static final long NARROW_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** By address, as Aeron names the source of a stream. */
    private final Map<String, Long> micros = new HashMap<>();

    /** The same for the shortest round trip of a bulk stream. */
    private final Map<String, Long> bulkMicros = new HashMap<>();

    private final Runnable retrySoon;

    /** The sum of the least windows of all open streams. */
    private long reservedBytes;

    private int bulkStreams;
    private boolean hasGap;

    /** @param retrySoon called in each duty cycle in which a stream lacks a datagram or will repeat a status message, so that timers run on time */
    RoundTrips(Runnable retrySoon) {
        this.retrySoon = retrySoon;
    }

    /** -1 when it was not measured. */
    long microsTo(String source) {
        return micros.getOrDefault(source, -1L);
    }

    /** Whether bulk streams to the source's node need a wider window than terms of this length allow. */
    boolean isTooFarFor(String source, int termBytes) {
        return bulkMicros.getOrDefault(source, 0L) * BYTES_PER_MICRO > termBytes;
    }

    /** Whether a stream has lacked a datagram since the last call. */
    boolean takeGap() {
        boolean hadGap = hasGap;
        hasGap = false;
        return hadGap;
    }

    void forget(String source) {
        micros.remove(source);
        bulkMicros.remove(source);
    }

    /**
     * The windows of streams. Each begins as wide as its class needs nearby: Aeron itself would give all streams of a socket that of the
     * first subscription.
     */
    CongestionControlSupplier windows(int socketBufferBytes) {
        return (registration, channel, stream, session, term, mtu, control, source, clock, context, counters) ->
                window(TrafficClass.ofStream(stream), term, socketBufferBytes);
    }

    CongestionControl window(TrafficClass traffic, int termBytes, int socketBufferBytes) {
        int least = traffic.windowBytes(termBytes);
        int most = traffic == TrafficClass.CONTROL
                ? least
                : Math.max(least, Math.min(traffic.maxWindowBytes(termBytes), socketBufferBytes / 4));
        return new Window(least, most, traffic, socketBufferBytes);
    }

    /** A window that follows the shortest round trip of its stream. Longer ones come from queues, which a wider window would lengthen. */
    final class Window implements CongestionControl {
        private final int leastBytes;
        private final int mostBytes;
        private final boolean isReported;
        private final boolean isBulk;
        private final int socketBufferBytes;
        private final StatusRepeats repeats = new StatusRepeats();
        private long shortestMicros = Long.MAX_VALUE;
        private int samples;
        private int bytes;
        private long askedNanos;
        private boolean hasAsked;
        private long lossNanos;
        private boolean hasLost;
        private long requiredPosition;

        Window(int leastBytes, int mostBytes, TrafficClass traffic, int socketBufferBytes) {
            this.leastBytes = leastBytes;
            this.mostBytes = mostBytes;
            this.isReported = traffic == TrafficClass.CONTROL;
            this.isBulk = traffic == TrafficClass.BULK;
            this.bytes = leastBytes;
            this.socketBufferBytes = socketBufferBytes;
            reservedBytes += leastBytes;
            bulkStreams += isBulk ? 1 : 0;
        }

        /** Has the next cycle send a status message, unless the last one has reached this position. */
        void requireStatus(long position) {
            requiredPosition = position;
        }

        /** A stream that is known to be near needs no further measurement. */
        @Override
        public boolean shouldMeasureRtt(long nowNs) {
            boolean isNeeded = isReported
                    || shortestMicros == Long.MAX_VALUE
                    || bytes > leastBytes
                    || isBulk && samples < SAMPLES && shortestMicros * BYTES_PER_MICRO > leastBytes;
            return isNeeded && (!hasAsked || nowNs - askedNanos > PAUSE_NANOS);
        }

        @Override
        public void onRttMeasurementSent(long nowNs) {
            hasAsked = true;
            askedNanos = nowNs;
        }

        @Override
        public void onRttMeasurement(long nowNs, long rttNs, InetSocketAddress source) {
            long measured = TimeUnit.NANOSECONDS.toMicros(rttNs);
            if (isReported) {
                micros.put(Configuration.sourceIdentity(source), measured);
            }
            shortestMicros = Math.min(shortestMicros, measured);
            if (isBulk && ++samples < SAMPLES) {
                hasAsked = false;
            } else if (isBulk) {
                bulkMicros.put(Configuration.sourceIdentity(source), shortestMicros);
            }
            bytes = (int) Math.max(leastBytes, Math.min(mostBytes, shortestMicros * BYTES_PER_MICRO));
        }

        @Override
        public long onTrackRebuild(
                long nowNs,
                long newConsumptionPosition,
                long lastSmPosition,
                long hwmPosition,
                long startingRebuildPosition,
                long endingRebuildPosition,
                boolean lossOccurred) {
            if (endingRebuildPosition < hwmPosition) {
                retrySoon.run();
                hasGap = true;
                hasLost = true;
                lossNanos = nowNs;
            }
            boolean isLossy = hasLost && nowNs - lossNanos <= NARROW_NANOS;
            int window = isBulk && !isLossy ? Math.max(bytes, roomyBytes()) : bytes;
            // Aeron acknowledges after a quarter of the window. On a clean path, the next such message makes up for a
            // lost one.
            boolean isRepeated = repeats.isDue(lastSmPosition, hwmPosition, window / (isLossy ? 4 : 2), nowNs);
            if (repeats.isPending()) {
                retrySoon.run();
            }
            boolean isRequired = requiredPosition > lastSmPosition;
            requiredPosition = 0;
            return CongestionControl.packOutcome(window, isRepeated || isRequired);
        }

        /** A power of two, because each change costs a status message. */
        private int roomyBytes() {
            int share = (int) Math.max(0, socketBufferBytes - reservedBytes) / bulkStreams;
            return Math.min(Integer.highestOneBit(leastBytes + share), Math.min(mostBytes, ROOMY_BYTES));
        }

        @Override
        public int initialWindowLength() {
            return leastBytes;
        }

        @Override
        public int maxWindowLength() {
            return mostBytes;
        }

        @Override
        public void close() {
            reservedBytes -= leastBytes;
            bulkStreams -= isBulk ? 1 : 0;
        }
    }
}
