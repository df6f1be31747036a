package io.annulus.replication;

import io.annulus.api.runtime.HybridClock;

/** A clock for which the test sets the result of comparing it with other nodes' clocks. */
final class TestClock implements HybridClock {
    private final HybridClock real;
    boolean isWrong;
    boolean isUndecided;
    long offsetMillis;

    TestClock(HybridClock real) {
        this.real = real;
    }

    @Override
    public long next() {
        return real.next();
    }

    @Override
    public long millis() {
        return real.millis();
    }

    @Override
    public boolean observe(long timestamp) {
        return real.observe(timestamp);
    }

    @Override
    public void compare(long aheadMillis, boolean certain) {
        real.compare(aheadMillis, certain);
    }

    @Override
    public void askingOthers() {
        real.askingOthers();
    }

    @Override
    public boolean isTrusted() {
        return !isWrong && !isUndecided;
    }

    @Override
    public boolean isUndecided() {
        return isUndecided;
    }

    @Override
    public long offsetMillis() {
        return offsetMillis;
    }
}
