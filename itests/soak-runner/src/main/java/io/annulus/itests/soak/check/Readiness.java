package io.annulus.itests.soak.check;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds a node that passes every readiness check for 10 s while most of its calls in a keyspace fail. No event explains that. Any thread. */
public final class Readiness {
    private static final long WINDOW_MILLIS = 10_000;
    private static final int MIN_FAILURES = 5;

    private final Map<String, Integer> calls = new HashMap<>();
    private final Map<String, Integer> failures = new TreeMap<>();
    private boolean ready;
    private long sinceMillis;

    public synchronized boolean isReady() {
        return ready;
    }

    public synchronized void called(String keyspace, Ending ending) {
        calls.merge(keyspace, 1, Integer::sum);
        failures.merge(keyspace, ending.succeeded() ? 0 : 1, Integer::sum);
    }

    /** Takes the result of a readiness check, and returns the contradiction if there is one. */
    public synchronized Optional<String> checked(boolean passed, long millis) {
        boolean throughout = ready && passed;
        ready = passed;
        if (throughout && millis - sinceMillis < WINDOW_MILLIS) {
            return Optional.empty();
        }
        Optional<String> contradiction = failures.keySet().stream()
                .filter(name ->
                        throughout && failures.get(name) >= MIN_FAILURES && 2 * failures.get(name) > calls.get(name))
                .map(name -> "readiness passed while " + failures.get(name) + " of " + calls.get(name)
                        + " calls failed in " + name)
                .findFirst();
        calls.clear();
        failures.clear();
        sinceMillis = millis;
        return contradiction;
    }
}
