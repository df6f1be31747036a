package io.annulus.replication.osgi;

import io.annulus.api.Candidacy;
import io.annulus.api.Keyspace;
import io.annulus.api.Leases;
import io.annulus.api.Singleton;
import io.annulus.api.runtime.EventLoop;
import java.time.Duration;
import java.util.Dictionary;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;

/** Offers the {@link Leases} of a linearizable keyspace as a service, and runs the {@link Singleton} services that name it. Framework threads. */
final class OfferedLeases implements ServiceFactory<Leases> {
    private static final String DEFAULT_LEASE_MILLIS = "10000";
    private static final long RELEASE_SECONDS = 2;
    private static final long STOP_SECONDS = 10;

    private final EventLoop loop;
    private final Whiteboard.Handles handles;
    private final String holder;
    private final Map<Leases, Keyspace> lent = new ConcurrentHashMap<>();
    private final Set<Candidacy> candidacies = ConcurrentHashMap.newKeySet();
    private final Whiteboard<Singleton> singletons;
    private final ServiceRegistration<Leases> registration;

    /** @param properties those of the keyspace's service */
    OfferedLeases(
            BundleContext context,
            EventLoop loop,
            Whiteboard.Handles handles,
            Dictionary<String, Object> properties,
            String holder) {
        this.loop = loop;
        this.handles = handles;
        this.holder = holder;
        this.registration = context.registerService(Leases.class, this, properties);
        this.singletons = new Whiteboard<>(
                context,
                Singleton.class,
                handles,
                properties.get("kv.keyspace").toString(),
                List.of(Singleton.NAME, Singleton.LEASE_MILLIS),
                this::compete);
    }

    /** A singleton that does not stop holds up no other. Its lease expires once its handle is closed. */
    void close() {
        CompletableFuture<?>[] withdrawals = candidacies.stream()
                .filter(candidacies::remove)
                .map(candidacy -> CompletableFuture.supplyAsync(candidacy::withdraw, OfferedLeases::onOwnThread)
                        .thenAccept(this::awaitRelease))
                .toArray(CompletableFuture<?>[]::new);
        LoopCalls.awaitBriefly(loop, CompletableFuture.allOf(withdrawals), STOP_SECONDS, "Stopping the singletons");
        singletons.close();
        registration.unregister();
    }

    @Override
    public Leases getService(Bundle bundle, ServiceRegistration<Leases> service) {
        return handles.open(bundle)
                .map(handle -> {
                    Leases leases = handle.leases();
                    lent.put(leases, handle);
                    return leases;
                })
                .orElse(null);
    }

    @Override
    public void ungetService(Bundle bundle, ServiceRegistration<Leases> service, Leases leases) {
        handles.close(bundle, lent.remove(leases));
    }

    private Runnable compete(Singleton singleton, Keyspace handle, Map<String, String> properties) {
        String name = properties.getOrDefault(Singleton.NAME, "");
        Duration duration = Duration.ofMillis(
                Long.parseLong(properties.getOrDefault(Singleton.LEASE_MILLIS, DEFAULT_LEASE_MILLIS)));
        Candidacy candidacy = handle.leases().run(name, holder, duration, singleton);
        candidacies.add(candidacy);
        return () -> {
            if (candidacies.remove(candidacy)) {
                awaitRelease(candidacy.withdraw());
            }
        };
    }

    private void awaitRelease(CompletionStage<Boolean> released) {
        LoopCalls.awaitBriefly(loop, released.toCompletableFuture(), RELEASE_SECONDS, "Releasing a singleton's lease");
    }

    private static void onOwnThread(Runnable task) {
        Thread thread = new Thread(task, "kv-singleton-stop");
        thread.setDaemon(true);
        thread.start();
    }
}
