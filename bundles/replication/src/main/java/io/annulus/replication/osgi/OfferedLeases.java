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
        implements ServiceFactory<Leases>, ServiceTrackerCustomizer<Singleton, OfferedLeases.Tracked> {
    private static final Logger LOG = LoggerFactory.getLogger(OfferedLeases.class);
    private static final String DEFAULT_LEASE_MILLIS = "10000";
    private static final long RELEASE_SECONDS = 2;

    /** Opens and closes a bundle's handle of the keyspace. */
    interface Handles {
        /** Empty if the bundle may not use the keyspace. */
        Optional<Keyspace> open(Bundle bundle);

        void close(Bundle bundle, Keyspace handle);
    }

    private record Candidate(Bundle bundle, Keyspace handle, Candidacy candidacy) {}

    /** A service of any keyspace, because its properties may change. */
    final class Tracked {
        private List<String> declared = List.of();
        private Optional<Candidate> candidate = Optional.empty();

        /** Competes as the properties say; an empty list ends that. */
        private synchronized void follow(ServiceReference<Singleton> reference, List<String> properties) {
            if (!declared.equals(properties)) {
                declared = properties;
                candidate.ifPresent(last -> withdraw(reference, last));
                candidate = properties.isEmpty()
                        ? Optional.empty()
                        : compete(reference, properties.get(0), properties.get(1));
            }
        }
    }

    private final BundleContext context;
    private final EventLoop loop;
    private final Handles handles;
    private final String keyspace;
    private final String holder;
    private final Map<Leases, Keyspace> lent = new ConcurrentHashMap<>();
    private final ServiceTracker<Singleton, Tracked> singletons;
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
    public Tracked addingService(ServiceReference<Singleton> reference) {
        Tracked tracked = new Tracked();
        modifiedService(reference, tracked);
        return tracked;
    }

    @Override
    public void modifiedService(ServiceReference<Singleton> reference, Tracked tracked) {
        tracked.follow(
                reference,
                keyspace.equals(reference.getProperty("kv.keyspace"))
                        ? List.of(
                                Objects.toString(reference.getProperty(Singleton.NAME), ""),
                                Objects.toString(reference.getProperty(Singleton.LEASE_MILLIS), DEFAULT_LEASE_MILLIS))
                        : List.of());
    }

    @Override
    public void removedService(ServiceReference<Singleton> reference, Tracked tracked) {
        tracked.follow(reference, List.of());
    }

    private Optional<Candidate> compete(ServiceReference<Singleton> reference, String name, String millis) {
        Bundle bundle = reference.getBundle();
        Singleton singleton = context.getService(reference);
        if (singleton == null) {
            return Optional.empty();
        }
        Optional<Keyspace> handle = handles.open(bundle);
        try {
            if (handle.isPresent()) {
                Duration duration = Duration.ofMillis(Long.parseLong(millis));
                return Optional.of(new Candidate(
                        bundle, handle.get(), handle.get().leases().run(name, holder, duration, singleton)));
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
        return Optional.empty();
    }

    private void withdraw(ServiceReference<Singleton> reference, Candidate candidate) {
        LoopCalls.awaitBriefly(
                loop,
                candidate.candidacy().withdraw().toCompletableFuture(),
                RELEASE_SECONDS,
                "Releasing a lease of bundle " + candidate.bundle());
        handles.close(candidate.bundle(), candidate.handle());
        context.ungetService(reference);
    }
}
