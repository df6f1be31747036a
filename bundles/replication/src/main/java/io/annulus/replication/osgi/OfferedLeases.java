package io.annulus.replication.osgi;

import io.annulus.api.Candidacy;
import io.annulus.api.Keyspace;
import io.annulus.api.Leases;
import io.annulus.api.Singleton;
import io.annulus.api.runtime.EventLoop;
import java.time.Duration;
import java.util.Dictionary;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.util.tracker.ServiceTracker;
import org.osgi.util.tracker.ServiceTrackerCustomizer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Offers the {@link Leases} of a linearizable keyspace as a service, and runs the {@link Singleton} services that name it. Framework threads. */
final class OfferedLeases
        implements ServiceFactory<Leases>, ServiceTrackerCustomizer<Singleton, OfferedLeases.Candidate> {
    private static final Logger LOG = LoggerFactory.getLogger(OfferedLeases.class);
    private static final long DEFAULT_LEASE_MILLIS = 10_000;
    private static final long RELEASE_SECONDS = 2;

    /** Opens and closes a bundle's handle of the keyspace. */
    interface Handles {
        /** Empty if the bundle may not use the keyspace. */
        Optional<Keyspace> open(Bundle bundle);

        void close(Bundle bundle, Keyspace handle);
    }

    record Candidate(Bundle bundle, Keyspace handle, Candidacy candidacy) {}

    private final BundleContext context;
    private final EventLoop loop;
    private final Handles handles;
    private final String keyspace;
    private final String holder;
    private final Map<Leases, Keyspace> lent = new ConcurrentHashMap<>();
    private final ServiceTracker<Singleton, Candidate> singletons;
    private final ServiceRegistration<Leases> registration;

    /** @param properties those of the keyspace's service */
    OfferedLeases(
            BundleContext context,
            EventLoop loop,
            Handles handles,
            Dictionary<String, Object> properties,
            String holder) {
        this.context = context;
        this.loop = loop;
        this.handles = handles;
        this.keyspace = properties.get("kv.keyspace").toString();
        this.holder = holder;
        this.singletons = new ServiceTracker<>(context, Singleton.class, this);
        this.registration = context.registerService(Leases.class, this, properties);
        singletons.open();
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

    @Override
    public Candidate addingService(ServiceReference<Singleton> reference) {
        Bundle bundle = reference.getBundle();
        Singleton singleton =
                keyspace.equals(reference.getProperty("kv.keyspace")) ? context.getService(reference) : null;
        if (singleton == null) {
            return null;
        }
        Optional<Keyspace> handle = handles.open(bundle);
        try {
            if (handle.isPresent()) {
                String name = Objects.toString(reference.getProperty(Singleton.NAME), "");
                long millis = Long.parseLong(
                        Objects.toString(reference.getProperty(Singleton.LEASE_MILLIS), "" + DEFAULT_LEASE_MILLIS));
                return new Candidate(
                        bundle,
                        handle.get(),
                        handle.get().leases().run(name, holder, Duration.ofMillis(millis), singleton));
            }
        } catch (IllegalArgumentException e) {
            LOG.error(
                    "A singleton of bundle {} will not run. Check its service properties {} and {}: {}",
                    bundle,
                    Singleton.NAME,
                    Singleton.LEASE_MILLIS,
                    e.getMessage());
            handles.close(bundle, handle.get());
        }
        context.ungetService(reference);
        return null;
    }

    @Override
    public void modifiedService(ServiceReference<Singleton> reference, Candidate candidate) {
        // The lease keeps its name and duration until the service is registered again.
    }

    @Override
    public void removedService(ServiceReference<Singleton> reference, Candidate candidate) {
        LoopCalls.awaitBriefly(
                loop,
                candidate.candidacy().withdraw().toCompletableFuture(),
                RELEASE_SECONDS,
                "Releasing a lease of bundle " + candidate.bundle());
        handles.close(candidate.bundle(), candidate.handle());
        context.ungetService(reference);
    }
}
