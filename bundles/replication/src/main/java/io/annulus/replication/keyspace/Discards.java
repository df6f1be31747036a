package io.annulus.replication.keyspace;

import io.annulus.api.DiscardListener;
import io.annulus.api.DiscardedWrite;
import io.annulus.api.runtime.NodeRuntime;
import io.annulus.spi.health.Callbacks;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Counts the acknowledged writes that lost to a later one at once, and tells whoever wants to know. Any thread; told on the event loop. */
public final class Discards {

    private final NodeRuntime runtime;
    private final List<DiscardListener> listeners = new CopyOnWriteArrayList<>();

    /** Written on the event loop, read by any thread. */
    private volatile long count;

    public Discards(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    public void add(DiscardListener listener) {
        listeners.add(listener);
    }

    public void remove(DiscardListener listener) {
        listeners.remove(listener);
    }

    public boolean hasListeners() {
        return !listeners.isEmpty();
    }

    long count() {
        return count;
    }

    /** Called on the event loop only. */
    public void tell(DiscardedWrite write) {
        count = count + 1;
        for (DiscardListener listener : listeners) {
            // A listener that falls behind misses writes; its lane reports that as a problem.
            Callbacks callbacks = runtime.callbacksOf(
                    "discard listener " + listener.getClass().getName());
            if (callbacks.refusal().isEmpty()) {
                callbacks.execute(() -> listener.discarded(write));
            }
        }
    }
}
