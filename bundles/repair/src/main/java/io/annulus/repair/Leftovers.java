package io.annulus.repair;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Entry;
import io.annulus.repair.ServedKeyspaces.Served;
import io.annulus.spi.repair.Page;
import io.annulus.spi.repair.PageReader;
import io.annulus.spi.repair.Span;
import java.util.List;
import java.util.function.Consumer;

/**
 * What a member that was away for long still holds of a range that it is to own again, and that its owners may have deleted and forgotten since: removed
 * before anything is copied. What is younger stays, and so does all that this node is read for now: that its owners do not forget without it.
 *
 * <p>A write to such a key may come at the very moment of its removal, and go with it; copies bring it back, or the next comparison. Owned by the
 * event loop.
 */
final class Leftovers {

    private final Copier copier;
    private final RepairEnvironment environment;
    private final Served keyspace;
    private final Runnable gone;
    private final Consumer<String> failed;
    private String problem = "";
    private int underway;
    private boolean closed;

    /**
     * @param gone runs when nothing of it is left
     * @param failed takes why it cannot be removed; what was removed stays so
     */
    Leftovers(Copier copier, Served keyspace, Runnable gone, Consumer<String> failed) {
        this.copier = copier;
        this.environment = copier.environment();
        this.keyspace = keyspace;
        this.gone = gone;
        this.failed = failed;
    }

    /** Removes what there is of a range. */
    void remove(Span range) {
        copier.pacer().await(() -> {
            if (!closed) {
                PageReader.read(
                        environment.loop(),
                        copier.remainsOf(keyspace.table()),
                        range,
                        copier.chargePage(),
                        Completion.of(page -> remove(range, page), failure -> fail(failure.getMessage())));
            }
        });
    }

    void close() {
        closed = true;
    }

    private void remove(Span range, Page page) {
        List<Entry> old = page.entries().stream()
                .filter(entry -> environment.isTooOld(entry.record()) && !isReadHere(entry.token()))
                .toList();
        underway = old.size() + 1;
        for (Entry entry : old) {
            keyspace.table().remove(entry.token(), entry.key(), Completion.of(done -> ended(range, page), failure -> {
                problem = failure.getMessage();
                ended(range, page);
            }));
        }
        ended(range, page);
    }

    private void ended(Span range, Page page) {
        if (--underway > 0 || closed) {
            return;
        }
        if (!problem.isEmpty()) {
            fail(problem);
        } else if (page.isWhole()) {
            gone.run();
        } else {
            remove(range.after(page.last()));
        }
    }

    private void fail(String why) {
        if (!closed) {
            closed = true;
            failed.accept("cannot be streamed from until this node removes its stale records, which failed: " + why);
        }
    }

    private boolean isReadHere(Token token) {
        KeyspaceSettings settings = keyspace.settings();
        return environment.rings().state().ring().stream()
                .anyMatch(ring -> ring.replicas(token, settings).read().isOwner(environment.self()));
    }
}
