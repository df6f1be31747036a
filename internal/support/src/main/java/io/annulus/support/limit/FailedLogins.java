package io.annulus.support.limit;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Blocks an address for a minute after ten failed logins without a minute's pause. Any thread. */
public final class FailedLogins {
    public static final Duration PAUSE = Duration.ofMinutes(1);

    private static final int MAX_FAILURES = 10;
    private static final int MAX_ADDRESSES = 4096;

    private final RecentCounts<String> failures;

    public FailedLogins(LongSupplier nanos) {
        failures = new RecentCounts<>(MAX_ADDRESSES, PAUSE, nanos);
    }

    public void add(String address) {
        failures.add(address);
    }

    public boolean blocks(String address) {
        return failures.of(address) >= MAX_FAILURES;
    }

    /** The message for a blocked client. */
    public static String refusal(String address) {
        return "Too many logins from " + address + " have failed. Retry in a minute.";
    }
}
