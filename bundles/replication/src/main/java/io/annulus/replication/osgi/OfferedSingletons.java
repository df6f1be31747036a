package io.annulus.replication.osgi;

import io.annulus.api.Candidacy;
import io.annulus.api.Keyspace;
import io.annulus.api.Singleton;
import io.annulus.spi.health.Callbacks;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.support.loop.LoopCall;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.osgi.framework.BundleContext;

/** Runs the {@link Singleton} services of the linearizable keyspaces that are offered. Framework threads. */
final class OfferedSingletons implements AutoCloseable {
    private static final String DEFAULT_LEASE_MILLIS = "10000";
    private static final long RELEASE_SECONDS = 2;
    private static final long STOP_SECONDS = 10;

    private record Name(String keyspace, String lease) {}

    private final EventLoop loop;
    private final Callbacks stops;
    private final String holder;
    private final Map<Candidacy, Name> competing = new ConcurrentHashMap<>();
    private final Whiteboard<Singleton> services;

    OfferedSingletons(BundleContext context, NodeRuntime runtime, String holder) {
        this.loop = runtime.loop();
        this.stops = runtime.callbacksOf(Callbacks.NODE).apart("singleton stops");
        this.holder = holder;
        this.services = new Whiteboard<>(
                context, Singleton.class, List.of(Singleton.NAME, Singleton.LEASE_MILLIS), this::compete);
    }

    void offer(String keyspace, Whiteboard.Handles handles) {
        services.offer(keyspace, handles);
    }

    void withdraw(String keyspace, Whiteboard.Handles handles) {
        stop(keyspace::equals);
        services.withdraw(keyspace, handles);
    }

    /** A singleton that does not stop holds up no other. Its lease expires once its handle is closed. */
    void stop(Predicate<String> keyspaces) {
        Map<CompletableFuture<?>, String> withdrawals = new LinkedHashMap<>();
        competing.forEach((candidacy, name) -> {
            if (keyspaces.test(name.keyspace()) && competing.remove(candidacy, name)) {
                withdrawals.put(
                        CompletableFuture.runAsync(() -> resign(candidacy, name), this::runApart), name.lease());
            }
        });
        long begin = System.nanoTime();
        withdrawals.forEach((withdrawal, name) -> {
            long left = Math.max(0, STOP_SECONDS - TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin));
            LoopCall.awaitBriefly(loop, withdrawal, left, "Stopping singleton '" + name + "'");
        });
    }

    @Override
    public void close() {
        services.close();
    }

    private Runnable compete(Singleton singleton, Keyspace handle, Map<String, String> properties) {
        Name name = new Name(Whiteboard.keyspaceOf(properties), properties.getOrDefault(Singleton.NAME, ""));
        Duration duration = Duration.ofMillis(
                Long.parseLong(properties.getOrDefault(Singleton.LEASE_MILLIS, DEFAULT_LEASE_MILLIS)));
        Candidacy candidacy = handle.leases().run(name.lease(), holder, duration, singleton);
        competing.put(candidacy, name);
        return () -> {
            if (competing.remove(candidacy, name)) {
                resign(candidacy, name);
            }
        };
    }

    private void resign(Candidacy candidacy, Name name) {
        LoopCall.awaitBriefly(
                loop,
                candidacy.withdraw().toCompletableFuture(),
                RELEASE_SECONDS,
                "Releasing lease '" + name.lease() + "'");
    }

    /** A consumer's slow activation can delay the close until the runtime has no threads left. */
    private void runApart(Runnable stop) {
        try {
            stops.execute(stop);
        } catch (RejectedExecutionException closed) {
            stop.run();
        }
    }
}
