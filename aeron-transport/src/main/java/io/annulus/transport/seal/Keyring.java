package io.annulus.transport.seal;

import java.util.List;
import java.util.Optional;

/**
 * The cluster keys that a node accepts: one, or two while the cluster goes over from one to the other. It calls others by the first, and by the
 * second those that do not answer. Any thread.
 */
public final class Keyring {

    /** Most keys at a time. */
    public static final int MOST = 2;

    /** Replaced by the event loop, read by the thread that runs Aeron. */
    private volatile List<ClusterKey> keys;

    /**
     * @throws IllegalArgumentException unless there are one or two different keys
     * @throws IllegalStateException if this Java runtime cannot use them, so that no node starts that could never reach another
     */
    public Keyring(List<ClusterKey> keys) {
        Curve.require();
        replace(keys);
    }

    /** Takes other keys; sessions under one that is not among them end within seconds. */
    public void replace(List<ClusterKey> newKeys) {
        if (newKeys.isEmpty()
                || newKeys.size() > MOST
                || newKeys.stream().distinct().count() < newKeys.size()) {
            throw new IllegalArgumentException("found " + newKeys.size()
                    + " cluster keys; expected one key, or two different keys during key rotation");
        }
        keys = List.copyOf(newKeys);
    }

    /** The keys, that by which others are called first. */
    public List<ClusterKey> keys() {
        return keys;
    }

    Optional<ClusterKey> withId(int id) {
        return keys.stream().filter(key -> key.id() == id).findFirst();
    }

    /** Every third attempt goes by the second key. */
    ClusterKey forAttempt(int attempt) {
        List<ClusterKey> current = keys;
        return current.get(attempt % 3 == 2 ? current.size() - 1 : 0);
    }
}
