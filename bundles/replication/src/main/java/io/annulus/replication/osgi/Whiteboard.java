package io.annulus.replication.osgi;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.spi.text.EscapedLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.util.tracker.ServiceTracker;
import org.osgi.util.tracker.ServiceTrackerCustomizer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the services of one type that name an offered keyspace in {@code kv.keyspace}, each with a handle of its bundle. A service starts again when the
 * properties that matter change. Framework threads; it holds no lock while it calls the framework or a service.
 *
 * @param <S> the type of the services
 */
final class Whiteboard<S> implements ServiceTrackerCustomizer<S, Whiteboard<S>.Tracked>, AutoCloseable {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Whiteboard.class));

    /** Opens and closes a bundle's handle of a keyspace. */
    interface Handles {
        /** Empty if the bundle may not use the keyspace. */
        Optional<Keyspace> open(Bundle bundle);

        void close(Bundle bundle, Keyspace handle);
    }

    /** Puts a service to work. */
    interface Starter<S> {
        /**
         * @param properties those that matter and are set, with {@code kv.keyspace}
         * @return stops it
         * @throws IllegalArgumentException if the properties are invalid
         */
        Runnable start(S service, Keyspace handle, Map<String, String> properties);
    }

    /** What a service runs with. */
    private record Run(Map<String, String> properties, Handles handles) {}

    /** One service. */
    final class Tracked {
        private final ServiceReference<S> reference;
        private final long sinceNanos = System.nanoTime();

        /** Empty once it is unregistered. Written by the tracker, read by any thread. */
        private volatile Optional<Map<String, String>> declared = Optional.empty();

        /** Why its last start failed. Written by whoever starts it, read by health checks. */
        private volatile Optional<String> failure = Optional.empty();

        /** Guarded by this, as are the next. */
        private Optional<Run> run = Optional.empty();

        private long changes;
        private Runnable stop = () -> {};

        private Tracked(ServiceReference<S> reference) {
            this.reference = reference;
        }

        private void follow() {
            Optional<Run> wanted;
            Runnable earlier;
            long change;
            synchronized (this) {
                wanted = declared.flatMap(properties -> Optional.ofNullable(offered.get(keyspaceOf(properties)))
                        .map(handles -> new Run(properties, handles)));
                if (wanted.equals(run)) {
                    return;
                }
                run = wanted;
                change = ++changes;
                earlier = stop;
                stop = () -> {};
            }
            earlier.run();
            failure = Optional.empty();
            wanted.flatMap(this::start)
                    .filter(started -> !keep(started, change))
                    .ifPresent(Runnable::run);
        }

        /** False if another thread has changed the service meanwhile. */
        private synchronized boolean keep(Runnable started, long change) {
            if (change == changes) {
                stop = started;
            }
            return change == changes;
        }

        private Optional<Runnable> start(Run next) {
            Bundle bundle = reference.getBundle();
            S service = bundle == null ? null : context.getService(reference);
            if (service == null) {
                return Optional.empty();
            }
            Optional<Keyspace> handle = next.handles().open(bundle);
            Runnable release = () -> {
                handle.ifPresent(open -> next.handles().close(bundle, open));
                context.ungetService(reference);
            };
            try {
                if (handle.isPresent()) {
                    Runnable end = starter.start(service, handle.get(), next.properties());
                    return Optional.of(() -> {
                        end.run();
                        release.run();
                    });
                }
            } catch (IllegalArgumentException | AnnulusException e) {
                failure = Optional.of("Check its service properties " + names + ": " + e.getMessage());
                LOG.error("{} of bundle {} will not run. {}", service.getClass().getName(), bundle, failure.get());
            }
            release.run();
            return Optional.empty();
        }

        private Optional<String> fault(Predicate<String> exists) {
            return failure.or(
                            () -> declared.map(Whiteboard::keyspaceOf)
                                    .filter(any -> System.nanoTime() - sinceNanos > Declarations.TOLERATED_NANOS)
                                    .filter(exists.negate())
                                    .map(
                                            name -> "Its property kv.keyspace is '" + name
                                                    + "', and the node has no such keyspace. Correct the property, or declare the keyspace."))
                    .flatMap(why -> Optional.ofNullable(reference.getBundle())
                            .map(bundle -> "A " + type.getSimpleName() + " service of " + KeyspaceSource.of(bundle)
                                    + " does not run. " + why));
        }
    }

    private final BundleContext context;
    private final Class<S> type;
    private final List<String> names;
    private final Starter<S> starter;
    private final ServiceTracker<S, Tracked> tracker;
    private final Map<String, Handles> offered = new ConcurrentHashMap<>();

    /** The services by the keyspace that they name. */
    private final Map<String, Set<Tracked>> naming = new ConcurrentHashMap<>();

    /** @param names the properties that matter */
    Whiteboard(BundleContext context, Class<S> type, List<String> names, Starter<S> starter) {
        this.context = context;
        this.type = type;
        this.names = names;
        this.starter = starter;
        this.tracker = new ServiceTracker<>(context, type, this);
        tracker.open();
    }

    static String keyspaceOf(Map<String, String> properties) {
        return properties.getOrDefault(OfferedKeyspace.NAME, "");
    }

    /** Starts the services of a keyspace. */
    void offer(String keyspace, Handles handles) {
        offered.put(keyspace, handles);
        naming.getOrDefault(keyspace, Set.of()).forEach(Tracked::follow);
    }

    /** Stops them, unless the keyspace is offered with other handles by now. */
    void withdraw(String keyspace, Handles handles) {
        offered.remove(keyspace, handles);
        naming.getOrDefault(keyspace, Set.of()).forEach(Tracked::follow);
    }

    /** One message for each service that has invalid properties, or names no keyspace of the node. */
    Stream<String> faults(Predicate<String> exists) {
        return naming.values().stream().flatMap(Set::stream).flatMap(tracked -> tracked.fault(exists).stream());
    }

    @Override
    public void close() {
        tracker.close();
    }

    @Override
    public Tracked addingService(ServiceReference<S> reference) {
        Tracked tracked = new Tracked(reference);
        modifiedService(reference, tracked);
        return tracked;
    }

    @Override
    public void modifiedService(ServiceReference<S> reference, Tracked tracked) {
        Map<String, String> properties = new TreeMap<>();
        Stream.concat(names.stream(), Stream.of(OfferedKeyspace.NAME))
                .forEach(name -> Optional.ofNullable(reference.getProperty(name))
                        .ifPresent(value -> properties.put(name, value.toString())));
        declare(tracked, Optional.of(properties));
    }

    @Override
    public void removedService(ServiceReference<S> reference, Tracked tracked) {
        declare(tracked, Optional.empty());
    }

    private void declare(Tracked tracked, Optional<Map<String, String>> properties) {
        synchronized (naming) {
            tracked.declared.ifPresent(before -> naming.computeIfPresent(
                    keyspaceOf(before), (name, all) -> all.remove(tracked) && all.isEmpty() ? null : all));
            tracked.declared = properties;
            properties.ifPresent(now -> naming.computeIfAbsent(keyspaceOf(now), any -> ConcurrentHashMap.newKeySet())
                    .add(tracked));
        }
        tracked.follow();
    }
}
