package io.annulus.replication.osgi;

import io.annulus.api.Keyspace;
import io.annulus.internal.task.ClassLoaders;
import io.annulus.replication.Replication;
import io.annulus.replication.admin.Drain;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.text.EscapedLog;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an {@link OfferedKeyspace} for each keyspace of the node. {@code default} is registered first and withdrawn last, so a reference without a
 * filter never sees only another one. Any thread; the event loop only hands work to the threads {@code kv-offers}.
 */
final class OfferedKeyspaces implements Drain.Services, AutoCloseable {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(OfferedKeyspaces.class));

    /** Consumers are activated on these threads, and a few that block must not hold up the others. Idle threads end. */
    private static final int THREADS = 8;

    /** How long anything waits for the activation of consumers. */
    private static final long ACTIVATION_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** All nodes get a new keyspace together, and must not all turn unready for a moment. */
    private static final long NEW_KEYSPACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final OfferedKeyspace.Shared shared;
    private final Replication replication;
    private final EventLoop loop;
    private final ScheduledThreadPoolExecutor threads = newThreads();
    private final AtomicBoolean isFollowDue = new AtomicBoolean();

    /** Changed under this monitor, which is never held during a call of the framework. */
    private final Map<String, OfferedKeyspace> offers = new ConcurrentHashMap<>();

    /** Incomplete while the others must wait for {@code default}. Guarded by this, as is the next. */
    private CompletableFuture<Boolean> afterDefault = CompletableFuture.completedFuture(true);

    private boolean isClosed;

    /** Written by the event loop, read by any thread. */
    private volatile boolean isDrained;

    /** Set once the keyspace files are open, read by any thread. */
    private volatile boolean isStarted;

    /** Whether all services have been registered at some time. Of health checks. */
    private volatile boolean wasComplete;

    OfferedKeyspaces(OfferedKeyspace.Shared shared, Replication replication, EventLoop loop) {
        this.shared = shared;
        this.replication = replication;
        this.loop = loop;
    }

    private static ScheduledThreadPoolExecutor newThreads() {
        ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(
                THREADS,
                task -> {
                    Thread thread = new Thread(null, ClassLoaders.releasedAfter(task), "kv-offers", 0, false);
                    thread.setDaemon(true);
                    return thread;
                },
                new ThreadPoolExecutor.DiscardPolicy());
        threads.setKeepAliveTime(1, TimeUnit.SECONDS);
        threads.allowCoreThreadTimeOut(true);
        threads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return threads;
    }

    /** Call it once the node has the files of its keyspaces. */
    void start() {
        isStarted = true;
        follow();
    }

    /** Has the offers compared with the node's keyspaces. Calls that come meanwhile share one comparison. */
    void followSoon() {
        if (isStarted && !isFollowDue.getAndSet(true)) {
            run(() -> {
                isFollowDue.set(false);
                follow();
            });
        }
    }

    private synchronized void follow() {
        if (isClosed || isDrained) {
            return;
        }
        Map<String, Keyspace> live = replication.liveKeyspaces();
        for (OfferedKeyspace offer : offers.values()) {
            if (!offer.isOf(live.get(offer.name())) && offer.beginClose()) {
                run(() -> retire(offer));
            }
        }
        Optional.ofNullable(live.get(OfferedKeyspace.DEFAULT))
                .ifPresent(first -> offer(OfferedKeyspace.DEFAULT, first));
        live.forEach(this::offer);
        shared.beans().keyspaces().stream()
                .filter(name -> !offers.containsKey(name))
                .forEach(name -> run(() -> shared.beans().end(name, "the keyspace was dropped or closed")));
    }

    private void offer(String name, Keyspace keyspace) {
        if (offers.containsKey(name)) {
            return;
        }
        OfferedKeyspace offer = new OfferedKeyspace(
                shared, keyspace, new KeyspaceHandles(replication, loop, keyspace), replication.awaitQuorum(name));
        offers.put(name, offer);
        if (offer.isDefault()) {
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            afterDefault = done;
            offer.quorum().whenComplete((isReached, cancelled) -> run(() -> registerDefault(offer, isReached, done)));
        } else {
            offer.quorum().thenAccept(isReached -> {
                if (isReached) {
                    run(() -> afterDefault().thenRun(() -> run(offer::register)));
                }
            });
        }
    }

    private synchronized CompletableFuture<Boolean> afterDefault() {
        return afterDefault;
    }

    /** The others wait until every consumer has heard of it, but not for one that blocks. */
    private void registerDefault(OfferedKeyspace offer, Boolean isReached, CompletableFuture<Boolean> done) {
        try {
            if (Boolean.TRUE.equals(isReached)) {
                threads.schedule(() -> done.complete(false), ACTIVATION_NANOS, TimeUnit.NANOSECONDS);
                offer.register();
            }
        } finally {
            done.complete(true);
        }
    }

    private void retire(OfferedKeyspace offer) {
        try {
            offer.close(System.nanoTime() + ACTIVATION_NANOS);
            shared.beans().end(offer.name(), "the keyspace was dropped or closed, or has another mode");
        } finally {
            forget(List.of(offer));
        }
    }

    private void forget(List<OfferedKeyspace> closed) {
        synchronized (this) {
            closed.forEach(offer -> offers.remove(offer.name(), offer));
        }
        followSoon();
    }

    /** Why the node is not ready. */
    List<String> waits() {
        if (!isStarted) {
            return List.of(threads.isShutdown() ? "the node is stopping" : "the node is opening its keyspaces");
        }
        long toleratedNanos = wasComplete ? NEW_KEYSPACE_NANOS : 0;
        List<String> waits = replication.annulus().keyspaces().stream()
                .flatMap(keyspace -> waitFor(keyspace.name(), toleratedNanos).stream())
                .toList();
        if (waits.isEmpty() && !offers.isEmpty()) {
            wasComplete = true;
        }
        return waits;
    }

    private Optional<String> waitFor(String keyspace, long toleratedNanos) {
        OfferedKeyspace offer = offers.get(keyspace);
        return offer != null
                ? offer.readinessWait(toleratedNanos)
                : Optional.of("the service of keyspace " + keyspace + " is not registered yet")
                        .filter(any -> toleratedNanos == 0);
    }

    @Override
    public CompletableFuture<?> withdraw() {
        isDrained = true;
        return threads.isShutdown() ? CompletableFuture.completedFuture(true) : run(this::withdrawAll);
    }

    @Override
    public void restore() {
        isDrained = false;
        wasComplete = false;
        followSoon();
    }

    private void withdrawAll() {
        List<OfferedKeyspace> all;
        synchronized (this) {
            all = offers.values().stream()
                    .sorted(Comparator.comparing(OfferedKeyspace::isDefault))
                    .toList();
            all.forEach(OfferedKeyspace::beginClose);
        }
        try {
            shared.singletons().stop(keyspace -> true);
            long deadlineNanos = System.nanoTime() + ACTIVATION_NANOS;
            all.forEach(offer -> offer.close(deadlineNanos));
        } finally {
            forget(all);
        }
    }

    /** Withdraws all services on the caller's thread, and returns when their users have let go. */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        isStarted = false;
        threads.shutdown();
        withdrawAll();
    }

    private CompletableFuture<?> run(Runnable task) {
        return CompletableFuture.runAsync(task, threads).whenComplete((none, failure) -> {
            if (failure != null) {
                LOG.error("The service of a keyspace could not be registered or unregistered.", failure);
            }
        });
    }
}
