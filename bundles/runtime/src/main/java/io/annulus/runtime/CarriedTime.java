package io.annulus.runtime;

import io.annulus.api.runtime.TimeSource;
import io.annulus.spi.time.ConfirmedTime;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Carries the confirmed time on the monotonic clock. Owned by the event loop. */
final class CarriedTime implements ConfirmedTime {

    private final TimeSource time;
    private final LongSupplier ownMillis;
    private final long toleranceMillis;
    private long baseMillis;
    private long baseNanos;

    /** How far the wall clock was ahead at the last confirmation, or 0. */
    private long wallAheadMillis;

    private boolean wasConfirmed;
    private boolean isSoleVoter;

    /** @param ownMillis the node's hybrid clock */
    CarriedTime(TimeSource time, LongSupplier ownMillis, long toleranceMillis) {
        this.time = time;
        this.ownMillis = ownMillis;
        this.toleranceMillis = toleranceMillis;
        this.baseNanos = time.nanos();
    }

    /** A wall clock that leaps ahead may mean that the machine was suspended, which the monotonic clock does not count. */
    @Override
    public boolean isConfirmed() {
        return isSoleVoter || wasConfirmed && time.wallMillis() - carriedMillis() <= wallAheadMillis + toleranceMillis;
    }

    /** A clock that agrees is used as it is, so that applications on this machine see the same time. */
    @Override
    public long millis() {
        long own = ownMillis.getAsLong();
        long carried = carriedMillis();
        return isSoleVoter || wasConfirmed && Math.abs(own - carried) <= toleranceMillis ? own : carried;
    }

    @Override
    public long estimateMillis() {
        return isConfirmed() ? millis() : Math.max(millis(), ownMillis.getAsLong());
    }

    @Override
    public long dropMillis() {
        return Math.max(0, Math.min(millis(), time.wallMillis()));
    }

    @Override
    public long toleranceMillis() {
        return toleranceMillis;
    }

    @Override
    public void confirm(long millis) {
        wasConfirmed = true;
        baseMillis = millis;
        baseNanos = time.nanos();
        wallAheadMillis = Math.max(0, time.wallMillis() - millis);
    }

    @Override
    public void setSoleVoter(boolean isSole) {
        if (isSoleVoter) {
            confirm(ownMillis.getAsLong());
        }
        isSoleVoter = isSole;
    }

    @Override
    public void recall(long millis) {
        if (!wasConfirmed && millis > carriedMillis()) {
            baseMillis = millis;
            baseNanos = time.nanos();
        }
    }

    private long carriedMillis() {
        return baseMillis == 0 ? 0 : baseMillis + TimeUnit.NANOSECONDS.toMillis(time.nanos() - baseNanos);
    }
}
