package io.annulus.repair;

import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Entry;
import io.annulus.api.storage.Table;
import io.annulus.spi.ring.Generation;
import java.util.ArrayList;
import java.util.List;

/**
 * Joins the records of a page into a table, and holds on to those that the store refuses until it takes them. Owned by the event
 * loop.
 */
final class PageWrite {

    private final RepairEnvironment environment;
    private final Table table;
    private final Generation generation;
    private final Runnable done;
    private List<Entry> refused = List.of();
    private int underway;
    private int failures;
    private String problem = "";
    private Cancellable timer = () -> {};
    private boolean closed;

    /** @param done runs when all records are durable */
    PageWrite(RepairEnvironment environment, Table table, Generation generation, Runnable done) {
        this.environment = environment;
        this.table = table;
        this.generation = generation;
        this.done = done;
    }

    /** Records that were read before a truncation are left out. */
    void write(List<Entry> page) {
        List<Entry> entries = environment.isCurrent(table.name(), generation) ? page : List.of();
        refused = new ArrayList<>();
        underway = entries.size() + 1;
        for (Entry entry : entries) {
            table.append(entry.token(), entry.key(), entry.record(), Completion.of(durability -> ended(), failure -> {
                refused.add(entry);
                problem = failure.getMessage();
                ended();
            }));
        }
        ended();
    }

    /** Why the store does not take them; empty when it does. */
    String problem() {
        return problem;
    }

    void close() {
        closed = true;
        timer.cancel();
    }

    private void ended() {
        if (--underway > 0 || closed) {
            return;
        }
        if (refused.isEmpty()) {
            problem = "";
            done.run();
            return;
        }
        List<Entry> again = refused;
        failures++;
        long pause = Backoff.pauseNanos(failures, environment.runtime().random());
        timer = environment.loop().schedule(pause, () -> write(again));
    }
}
