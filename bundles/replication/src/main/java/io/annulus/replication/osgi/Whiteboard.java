package io.annulus.replication.osgi;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.spi.text.EscapedLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.util.tracker.ServiceTracker;
import org.osgi.util.tracker.ServiceTrackerCustomizer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the services of one type that name a keyspace in {@code kv.keyspace}, each with a handle of its bundle. A service starts again when the
 * properties that matter change. Framework threads.
 *
 * @param <S> the type of the services
 */
final class Whiteboard<S> implements ServiceTrackerCustomizer<S, Whiteboard<S>.Tracked> {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Whiteboard.class));

    /** Opens and closes a bundle's handle of the keyspace. */
    interface Handles {
        /** Empty if the bundle may not use the keyspace. */
        Optional<Keyspace> open(Bundle bundle);

        void close(Bundle bundle, Keyspace handle);
    }

    /** Puts a service to work. */
    interface Starter<S> {
        /**
         * @param properties those that matter and are set
         * @return stops it
         * @throws IllegalArgumentException if the properties are invalid
         */
        Runnable start(S service, Keyspace handle, Map<String, String> properties);
    }

    /** A service of any keyspace, because its properties may change. */
    final class Tracked {
        private Optional<Map<String, String>> declared = Optional.empty();
        private Runnable stop = () -> {};

        private synchronized void follow(ServiceReference<S> reference, Optional<Map<String, String>> properties) {
            if (!declared.equals(properties)) {
                declared = properties;
                stop.run();
                stop = properties.flatMap(given -> start(reference, given)).orElse(() -> {});
            }
        }
    }

    private final BundleContext context;
    private final Handles handles;
    private final String keyspace;
    private final List<String> names;
    private final Starter<S> starter;
    private final ServiceTracker<S, Tracked> tracker;

    /** @param names the properties that matter */
    Whiteboard(
            BundleContext context,
            Class<S> type,
            Handles handles,
            String keyspace,
            List<String> names,
            Starter<S> starter) {
        this.context = context;
        this.handles = handles;
        this.keyspace = keyspace;
        this.names = names;
        this.starter = starter;
        this.tracker = new ServiceTracker<>(context, type, this);
        tracker.open();
    }

    void close() {
        tracker.close();
    }

    @Override
    public Tracked addingService(ServiceReference<S> reference) {
        Tracked tracked = new Tracked();
        modifiedService(reference, tracked);
        return tracked;
    }

    @Override
    public void modifiedService(ServiceReference<S> reference, Tracked tracked) {
        Map<String, String> properties = new TreeMap<>();
        names.forEach(name -> Optional.ofNullable(reference.getProperty(name))
                .ifPresent(value -> properties.put(name, value.toString())));
        tracked.follow(
                reference,
                Optional.of(properties).filter(any -> keyspace.equals(reference.getProperty("kv.keyspace"))));
    }

    @Override
    public void removedService(ServiceReference<S> reference, Tracked tracked) {
        tracked.follow(reference, Optional.empty());
    }

    private Optional<Runnable> start(ServiceReference<S> reference, Map<String, String> properties) {
        Bundle bundle = reference.getBundle();
        S service = context.getService(reference);
        if (service == null) {
            return Optional.empty();
        }
        Optional<Keyspace> handle = handles.open(bundle);
        Runnable release = () -> {
            handle.ifPresent(open -> handles.close(bundle, open));
            context.ungetService(reference);
        };
        try {
            if (handle.isPresent()) {
                Runnable stop = starter.start(service, handle.get(), properties);
                return Optional.of(() -> {
                    stop.run();
                    release.run();
                });
            }
        } catch (IllegalArgumentException | AnnulusException e) {
            LOG.error(
                    "{} of bundle {} will not run. Check its service properties {}: {}",
                    service.getClass().getName(),
                    bundle,
                    names,
                    e.getMessage());
        }
        release.run();
        return Optional.empty();
    }
}
