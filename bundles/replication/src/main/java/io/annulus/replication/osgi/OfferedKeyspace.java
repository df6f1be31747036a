package io.annulus.replication.osgi;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.Leases;
import io.annulus.api.feed.KeyListener;
import io.annulus.spi.text.EscapedLog;
import java.util.ArrayList;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The services of one keyspace: {@link Keyspace}, and {@link Leases} if it is linearizable. They are registered at most once, and then stay until this
 * is closed. Any thread but the event loop, because the framework calls consumers in here.
 */
final class OfferedKeyspace {

    static final String NAME = "kv.keyspace";
    static final String DEFAULT = "default";

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(OfferedKeyspace.class));
    private static final int DEFAULT_RANKING = 1_000;

    /** What all keyspaces share. */
    record Shared(
            BundleContext context,
            Whiteboard<KeyListener> listeners,
            OfferedSingletons singletons,
            BlueprintHandles beans,
            Declarations declarations) {}

    private final Shared shared;
    private final Keyspace keyspace;
    private final Whiteboard.Handles handles;
    private final String name;
    private final KeyspaceMode mode;
    private final long sinceNanos = System.nanoTime();
    private final CompletableFuture<Boolean> quorum;

    /** Guards the registrations; held while the framework activates consumers, which may never return. */
    private final ReentrantLock registering = new ReentrantLock();

    private final List<ServiceRegistration<?>> registrations = new ArrayList<>();

    /** Written under the lock, read by any thread; as is the next. */
    private volatile boolean isRegistered;

    private volatile boolean isWithdrawing;

    /** Written by whoever closes it, read by any thread. */
    private volatile boolean isClosed;

    /** @param quorum completes with true once the keyspace works */
    OfferedKeyspace(Shared shared, Keyspace keyspace, Whiteboard.Handles handles, CompletableFuture<Boolean> quorum) {
        this.shared = shared;
        this.keyspace = keyspace;
        this.handles = handles;
        this.name = keyspace.settings().name();
        this.mode = keyspace.settings().mode();
        this.quorum = quorum;
    }

    String name() {
        return name;
    }

    boolean isDefault() {
        return name.equals(DEFAULT);
    }

    CompletableFuture<Boolean> quorum() {
        return quorum;
    }

    /** A keyspace that was closed and opened again has another handle. */
    boolean isOf(Keyspace live) {
        return live == keyspace && keyspace.settings().mode() == mode;
    }

    /** Why it is not registered after the given time, if so. */
    Optional<String> readinessWait(long toleratedNanos) {
        return isRegistered || System.nanoTime() - sinceNanos < toleratedNanos
                ? Optional.empty()
                : Optional.of("the service of keyspace " + name + " is not registered yet"
                        + (quorum.isDone() ? "" : ", because too few of its owners serve it"));
    }

    void register() {
        registering.lock();
        try {
            if (!isClosed) {
                isRegistered = true;
                registerAll();
            }
        } finally {
            try {
                if (isClosed) {
                    withdraw();
                }
            } finally {
                registering.unlock();
            }
        }
    }

    private void registerAll() {
        Dictionary<String, Object> properties = new Hashtable<>(Map.of(NAME, name, "kv.mode", mode.name()));
        if (isDefault()) {
            properties.put(Constants.SERVICE_RANKING, DEFAULT_RANKING);
        }
        shared.beans().resume(name, handles);
        registrations.add(shared.context().registerService(Keyspace.class, new KeyspaceFactory(), properties));
        shared.listeners().offer(name, handles);
        if (mode == KeyspaceMode.LINEARIZABLE) {
            registrations.add(shared.context().registerService(Leases.class, new LeasesFactory(), properties));
            shared.singletons().offer(name, handles);
        }
    }

    /** Prevents a registration that has not begun. Returns false if that was done before. */
    synchronized boolean beginClose() {
        boolean isFirst = !isClosed;
        isClosed = true;
        quorum.cancel(false);
        return isFirst;
    }

    /** Returns once the users have let go, or at the deadline if one is still being activated. */
    void close(long deadlineNanos) {
        beginClose();
        if (lockUntil(deadlineNanos)) {
            try {
                withdraw();
            } finally {
                registering.unlock();
            }
        } else {
            LOG.warn(
                    "A bundle that uses keyspace '{}' is still being activated or deactivated on a thread kv-offers."
                            + " The keyspace closes now, and its service is unregistered when that call returns.",
                    name);
        }
    }

    private boolean lockUntil(long deadlineNanos) {
        boolean isInterrupted = Thread.interrupted();
        try {
            return registering.tryLock(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            isInterrupted = true;
            return registering.tryLock();
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void withdraw() {
        if (registrations.isEmpty()) {
            return;
        }
        isWithdrawing = true;
        shared.singletons().withdraw(name, handles);
        shared.listeners().withdraw(name, handles);
        while (!registrations.isEmpty()) {
            registrations.remove(registrations.size() - 1).unregister();
        }
        shared.beans().suspend(name);
    }

    private final class KeyspaceFactory implements ServiceFactory<Keyspace> {
        private final Set<Bundle> withBeans = ConcurrentHashMap.newKeySet();

        @Override
        public Keyspace getService(Bundle bundle, ServiceRegistration<Keyspace> service) {
            boolean hasBeans = BundleFiles.hasBeans(bundle);
            Optional<Keyspace> handle = hasBeans ? shared.beans().lend(name, bundle, handles) : handles.open(bundle);
            if (handle.isPresent()) {
                shared.declarations().bound(bundle, Keyspace.class, name);
                if (hasBeans) {
                    withBeans.add(bundle);
                }
            }
            return handle.orElse(null);
        }

        @Override
        public void ungetService(Bundle bundle, ServiceRegistration<Keyspace> service, Keyspace handle) {
            shared.declarations().unbound(bundle, Keyspace.class, name);
            if (!withBeans.remove(bundle)) {
                handles.close(bundle, handle);
            } else if (!isWithdrawing) {
                shared.beans().release(name, bundle);
            }
        }
    }

    private final class LeasesFactory implements ServiceFactory<Leases> {
        private final Map<Leases, Keyspace> lent = new ConcurrentHashMap<>();

        @Override
        public Leases getService(Bundle bundle, ServiceRegistration<Leases> service) {
            return handles.open(bundle)
                    .map(handle -> {
                        Leases leases = handle.leases();
                        lent.put(leases, handle);
                        shared.declarations().bound(bundle, Leases.class, name);
                        return leases;
                    })
                    .orElse(null);
        }

        @Override
        public void ungetService(Bundle bundle, ServiceRegistration<Leases> service, Leases leases) {
            shared.declarations().unbound(bundle, Leases.class, name);
            handles.close(bundle, lent.remove(leases));
        }
    }
}
