package io.annulus.itests.soak.check;

import java.util.Optional;

/** The bounds of a counter that many callers increment by one. Any thread. */
public final class CounterModel {
    private long certain;
    private long possible;
    private long weak;
    private long lastWeakMillis;

    public synchronized void begin() {
        possible++;
    }

    public synchronized void end(Ending ending, long millis) {
        if (ending == Ending.STRICT) {
            certain++;
        } else if (ending == Ending.WEAK) {
            weak++;
            lastWeakMillis = Math.max(lastWeakMillis, millis);
        } else if (ending == Ending.REFUSED) {
            possible--;
        }
    }

    /** The least that a read may return if it begins now. */
    public synchronized long floor(long deliveredMillis) {
        if (lastWeakMillis < deliveredMillis) {
            certain += weak;
            weak = 0;
        }
        return certain;
    }

    public synchronized Optional<Violation> read(long floor, long value) {
        return value >= floor && value <= possible
                ? Optional.empty()
                : Violation.of(Violation.MISCOUNTED, "read " + value + ", expected " + floor + " to " + possible);
    }
}
