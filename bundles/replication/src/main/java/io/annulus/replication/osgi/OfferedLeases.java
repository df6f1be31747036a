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
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;

/** Offers the {@link Leases} of a linearizable keyspace as a service, and runs the {@link Singleton} services that name it. Framework threads. */
final class OfferedLeases implements ServiceFactory<Leases> {
    private static final String DEFAULT_LEASE_MILLIS = "10000";
    private static final long RELEASE_SECONDS = 2;

    private final EventLoop loop;
    private final Whiteboard.Handles handles;
    private final String holder;
    private final Map<Leases, Keyspace> lent = new ConcurrentHashMap<>();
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

    void close() {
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
        return () -> LoopCalls.awaitBriefly(
                loop, candidacy.withdraw().toCompletableFuture(), RELEASE_SECONDS, "Releasing lease '" + name + "'");
    }
}
