package io.annulus.repair.backup;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** A backup that this node has claimed. The event loop watches and stops it, and the threads that take it report to it. */
public final class BackupJob {
    private final Claim claim;
    private final Set<String> keyspaces;
    private final AtomicLong steps = new AtomicLong();

    /** The first result counts: a failure, or none for success. */
    private final CompletableFuture<Optional<String>> result = new CompletableFuture<>();

    private volatile boolean hasThreads = true;
    private volatile String warning = "";
    private volatile boolean endsSeries;

    BackupJob(Claim claim, Set<String> keyspaces) {
        this.claim = claim;
        this.keyspaces = keyspaces;
    }

    public Claim claim() {
        return claim;
    }

    /** Those of the ring that granted the claim, whether or not this node serves them. */
    public Set<String> keyspaces() {
        return keyspaces;
    }

    /**
     * Shows that the work goes on.
     *
     * @throws CancellationException if it must stop
     */
    public void step() {
        steps.incrementAndGet();
        failure().ifPresent(why -> {
            throw new CancellationException(why);
        });
    }

    /** Reports a fault that leaves the backup good. */
    public void warn(String text) {
        warning = text;
    }

    /** Reports, before it fails, that the numbers of its series no longer order the backups. */
    public void endSeries() {
        endsSeries = true;
    }

    public void succeed() {
        result.complete(Optional.empty());
    }

    public void fail(String why) {
        result.complete(Optional.of(why));
    }

    /** Its threads have ended, so this node may take another backup. */
    public void release() {
        fail("Its thread ended with an error. See that node's log.");
        hasThreads = false;
    }

    boolean endsSeries() {
        return endsSeries;
    }

    String warning() {
        return warning;
    }

    long steps() {
        return steps.get();
    }

    boolean hasResult() {
        return result.isDone();
    }

    Optional<String> failure() {
        return result.getNow(Optional.empty());
    }

    boolean hasThreads() {
        return hasThreads;
    }
}
