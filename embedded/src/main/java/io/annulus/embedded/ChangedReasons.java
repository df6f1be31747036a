package io.annulus.embedded;

import java.util.function.Consumer;

/** Logs the reason for one wait when it has changed, at a limited rate. Owned by the waiting thread. */
final class ChangedReasons {

    private static final int INTERVAL_SECONDS = 5;

    private final Consumer<String> log;
    private String logged = "";
    private long silentSeconds = INTERVAL_SECONDS;

    ChangedReasons(Consumer<String> log) {
        this.log = log;
    }

    void eachSecond(String reason) {
        silentSeconds++;
        if (silentSeconds >= INTERVAL_SECONDS && !reason.equals(logged)) {
            logged = reason;
            silentSeconds = 0;
            log.accept(reason);
        }
    }
}
