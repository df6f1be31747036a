package io.annulus.replication.osgi;

import io.annulus.api.Client;
import io.annulus.api.Keyspace;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.feed.KeyListener;
import io.annulus.api.feed.Subscription;
import io.annulus.api.ring.RingService;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.EventLoop;
import io.annulus.api.runtime.NodeRuntime;
import io.annulus.replication.KeyspaceDefinition;
import io.annulus.replication.Replication;
import io.annulus.support.config.Texts;
import java.nio.charset.StandardCharsets;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open keyspace, offered as {@link Keyspace} under {@code kv.keyspace=NAME} while the node has a ring to serve it in. Opened, retuned and
 * closed by one thread of the framework at a time, which waits for the loop.
 */
final class OfferedKeyspace {

    private static final Logger LOG = LoggerFactory.getLogger(OfferedKeyspace.class);
    private static final long ACTIVATION_SECONDS = 10;

    private final BundleContext context;
    private final Replication replication;
    private final RingService rings;
    private final EventLoop loop;

    private final Keyspace keyspace;
    private final List<Cancellable> listening;

    /**
     * Where services are registered and taken back as the ring changes. Consumers are activated there, and may wait for answers of the store meanwhile,
     * which the threads for callbacks bring.
     */
    private final ThreadPoolExecutor offering;

    /** Set by who retunes it, read by who asks for the service. */
    private volatile KeyspaceDefinition definition;

    /** Guards the registration; held while the framework activates consumers, which may never return. */
    private final ReentrantLock registering = new ReentrantLock();

    private ServiceRegistration<Keyspace> registration;

    private Optional<OfferedLeases> leases = Optional.empty();
    private Optional<Whiteboard<KeyListener>> listeners = Optional.empty();

    /** Set by close, read by the offering thread. */
    private volatile boolean closed;

    /** @throws IllegalArgumentException when it is configured twice, or its data is of another mode */
    OfferedKeyspace(
            BundleContext context,
            Replication replication,
            RingService rings,
            NodeRuntime runtime,
            KeyspaceDefinition definition) {
        this.context = context;
        this.replication = replication;
        this.rings = rings;
        this.loop = runtime.loop();
        this.definition = definition;
        this.keyspace = LoopCalls.awaitUnlessRefused(
                loop, replication.openKeyspace(definition).toCompletableFuture());
        this.offering = offering(keyspace.settings().name());
        this.listening = List.of(
                replication.listenWithdrawn(() -> offering.execute(this::refresh)),
                LoopCalls.call(runtime.loop(), () -> rings.listen(state -> offering.execute(this::refresh))));
        // Not here: the component is locked meanwhile, and consumers may take long to be activated.
        offering.execute(this::refresh);
    }

    /**
     * One thread, which lives only while there is something to do. One look at the ring may wait for another to end: it sees what others
     * that come meanwhile would, so these are left out, as are those that come after the end.
     */
    private static ThreadPoolExecutor offering(String name) {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                1,
                1,
                1,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(1),
                task -> {
                    Thread thread = new Thread(null, task, "kv-offers-" + name, 0, false);
                    thread.setDaemon(true);
                    return thread;
                },
                new ThreadPoolExecutor.DiscardPolicy());
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    /** Goes on under another definition; false, with nothing changed, where it has to be closed for that. */
    boolean retune(KeyspaceDefinition next) {
        boolean isRetuned = LoopCalls.await(loop, replication.retuneKeyspace(keyspace, next));
        if (isRetuned) {
            definition = next;
        }
        return isRetuned;
    }

    void close() {
        listening.forEach(Cancellable::cancel);
        offering.shutdown();
        closed = true;
        if (lockToClose()) {
            try {
                withdraw();
            } finally {
                registering.unlock();
            }
        } else {
            LOG.warn(
                    "A bundle that uses keyspace '{}' is still being activated on thread kv-offers-{}."
                            + " The keyspace closes now, and its service is unregistered when the activation returns.",
                    keyspace.settings().name(),
                    keyspace.settings().name());
        }
        LoopCalls.await(
                loop, replication.closeKeyspace(keyspace.settings().name()).toCompletableFuture());
    }

    private boolean lockToClose() {
        boolean isInterrupted = Thread.interrupted();
        try {
            return registering.tryLock(ACTIVATION_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            isInterrupted = true;
            return registering.tryLock();
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Registers or unregisters as the ring says; never on the loop, since the framework calls listeners in here. */
    private void refresh() {
        registering.lock();
        try {
            follow();
            if (closed) {
                withdraw();
            }
        } finally {
            registering.unlock();
        }
    }

    private void follow() {
        RingState state = rings.state();
        boolean serving = !closed
                && !replication.isWithdrawn()
                && state.ring().isPresent()
                && state.standing() != Standing.CONFLICT;
        if (!serving) {
            withdraw();
        } else if (registration == null) {
            Dictionary<String, Object> properties = new Hashtable<>();
            properties.put("kv.keyspace", keyspace.settings().name());
            properties.put(
                    "kv.mode",
                    keyspace.settings().linearizable()
                            ? "LINEARIZABLE"
                            : keyspace.settings().mode().name());
            Handles handles = new Handles();
            registration = context.registerService(Keyspace.class, handles, properties);
            listeners = Optional.of(new Whiteboard<>(
                    context,
                    KeyListener.class,
                    handles,
                    keyspace.settings().name(),
                    List.of(KeyListener.WATCH, KeyListener.FEED),
                    OfferedKeyspace::subscribe));
            if (keyspace.settings().linearizable()) {
                leases = Optional.of(new OfferedLeases(
                        context,
                        loop,
                        handles,
                        properties,
                        replication.annulus().status().self().node().name()));
            }
        }
    }

    /**
     * Gives each bundle a handle of its own, so that a greedy one does not keep others from the store, and what a stopped one has under way
     * ends with it.
     */
    private final class Handles implements ServiceFactory<Keyspace>, Whiteboard.Handles {

        @Override
        public Keyspace getService(Bundle bundle, ServiceRegistration<Keyspace> service) {
            return open(bundle).orElse(null);
        }

        /** None for a bundle that was written for the other mode: it would misread what it finds. */
        @Override
        public Optional<Keyspace> open(Bundle bundle) {
            String mode = keyspace.settings().modeText();
            Optional<BundledKeyspace> other = BundledKeyspace.of(bundle).stream()
                    .filter(brought -> brought.name().equals(keyspace.settings().name()))
                    .filter(brought -> !brought.mode().isEmpty()
                            && !Texts.fold(brought.mode()).equals(Texts.fold(mode)))
                    .findFirst();
            if (other.isPresent()) {
                LOG.error(
                        "{} cannot use keyspace '{}': the bundle declares mode {}, but {} configures mode {}."
                                + " A keyspace's mode cannot change, so rename one of the two keyspaces.",
                        KeyspaceSource.of(bundle),
                        other.get().name(),
                        other.get().mode(),
                        definition.source(),
                        mode);
                return Optional.empty();
            }
            Client client =
                    new Client(bundle.getSymbolicName(), bundle.getVersion().toString(), bundle.getBundleId());
            return Optional.of(replication.newHandle(keyspace, client));
        }

        @Override
        public void ungetService(Bundle bundle, ServiceRegistration<Keyspace> service, Keyspace handle) {
            close(bundle, handle);
        }

        @Override
        public void close(Bundle bundle, Keyspace handle) {
            LoopCalls.awaitBriefly(
                    loop, replication.closeHandle(handle), 2, "Finishing the operations of bundle " + bundle);
        }
    }

    private static Runnable subscribe(KeyListener listener, Keyspace handle, Map<String, String> properties) {
        boolean isFeed = Boolean.parseBoolean(properties.get(KeyListener.FEED));
        if (isFeed == properties.containsKey(KeyListener.WATCH)) {
            throw new IllegalArgumentException(
                    "Set either " + KeyListener.WATCH + " to a key, or " + KeyListener.FEED + " to true.");
        }
        Subscription subscription = isFeed
                ? handle.follow(FeedCursor.now(), new RegisteredFeed(listener))
                : handle.watch(properties.get(KeyListener.WATCH).getBytes(StandardCharsets.UTF_8), listener);
        return subscription::close;
    }

    private void withdraw() {
        listeners.ifPresent(Whiteboard::close);
        listeners = Optional.empty();
        leases.ifPresent(OfferedLeases::close);
        leases = Optional.empty();
        if (registration != null) {
            registration.unregister();
            registration = null;
        }
    }
}
