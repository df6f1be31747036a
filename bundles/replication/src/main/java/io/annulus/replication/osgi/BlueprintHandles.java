package io.annulus.replication.osgi;

import io.annulus.api.Keyspace;
import io.annulus.replication.keyspace.StoreKeyspace;
import io.annulus.replication.keyspace.feed.KeptSubscriptions;
import io.annulus.spi.text.EscapedLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The handles of Blueprint bundles. Their beans hold a proxy and outlive the service, so their watches and feeds must go on when it returns. This
 * component has no references, and so outlives a restart of the node's parts. Framework threads; its monitor is never held while it waits.
 */
@Component(immediate = true, service = BlueprintHandles.class)
public final class BlueprintHandles {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(BlueprintHandles.class));

    /** One bundle's use of one keyspace. */
    private static final class Use {
        private final KeptSubscriptions subscriptions;

        /** Empty while the service is withdrawn. */
        private Optional<Keyspace> handle = Optional.empty();

        private Runnable closeHandle = () -> {};

        Use(Bundle bundle, String keyspace) {
            subscriptions = new KeptSubscriptions(KeyspaceSource.of(bundle), keyspace);
        }

        void open(Bundle bundle, Whiteboard.Handles handles) {
            handle = handles.open(bundle);
            handle.ifPresent(opened -> {
                closeHandle = () -> handles.close(bundle, opened);
                subscriptions.resume(opened);
            });
        }
    }

    /** A bundle that has not called the returned service holds none, so the framework releases none for it. */
    private final SynchronousBundleListener stops = event -> {
        if (event.getType() == BundleEvent.STOPPED) {
            keyspaces().forEach(keyspace -> release(keyspace, event.getBundle()));
        }
    };

    /** By keyspace. Guarded by this, as is the state of each use. */
    private final Map<String, Map<Bundle, Use>> uses = new HashMap<>();

    @Activate
    void activate(BundleContext context) {
        context.addBundleListener(stops);
    }

    @Deactivate
    void close(BundleContext context) {
        context.removeBundleListener(stops);
        keyspaces().forEach(keyspace -> end(keyspace, "the bundle io.annulus.replication has stopped"));
    }

    /** Those in which a bundle has a handle or suspended subscriptions. */
    synchronized List<String> keyspaces() {
        return List.copyOf(uses.keySet());
    }

    /** The handle for a Blueprint bundle that gets the service. */
    synchronized Optional<Keyspace> lend(String keyspace, Bundle bundle, Whiteboard.Handles handles) {
        Use use = uses.computeIfAbsent(keyspace, any -> new HashMap<>())
                .computeIfAbsent(bundle, any -> new Use(bundle, keyspace));
        if (use.handle.isEmpty()) {
            use.open(bundle, handles);
        }
        return use.handle.map(handle -> ((StoreKeyspace) handle).subscribingWith(use.subscriptions));
    }

    /** The bundle itself has let go of the service. */
    void release(String keyspace, Bundle bundle) {
        take(keyspace, bundle).ifPresent(use -> {
            use.subscriptions.end("the bundle stopped or released the service");
            use.closeHandle.run();
        });
    }

    /** The node has withdrawn the service. */
    void suspend(String keyspace) {
        for (Bundle bundle : users(keyspace)) {
            if (BundleFiles.hasComponents(bundle)) {
                // A component subscribes again when it is activated, and its subscriptions cannot be told from those of
                // a bean.
                end(
                        keyspace,
                        bundle,
                        "the node withdrew the service, and the bundle also has Declarative Services components");
            } else {
                suspend(keyspace, bundle).run();
            }
        }
    }

    /** Returns what closes the handle. */
    private synchronized Runnable suspend(String keyspace, Bundle bundle) {
        Use use = uses.getOrDefault(keyspace, Map.of()).get(bundle);
        if (use == null) {
            return () -> {};
        }
        if (use.subscriptions.suspend() == 0) {
            take(keyspace, bundle);
        }
        Runnable closeHandle = use.closeHandle;
        use.handle = Optional.empty();
        use.closeHandle = () -> {};
        return closeHandle;
    }

    /** The service is about to be registered. */
    void resume(String keyspace, Whiteboard.Handles handles) {
        for (Bundle bundle : users(keyspace)) {
            if (lend(keyspace, bundle, handles).isEmpty()) {
                end(keyspace, bundle, "the keyspace has another mode now");
            }
        }
    }

    /** The service will not return. */
    void end(String keyspace, String reason) {
        users(keyspace).forEach(bundle -> end(keyspace, bundle, reason));
    }

    private void end(String keyspace, Bundle bundle, String reason) {
        take(keyspace, bundle).ifPresent(use -> {
            if (use.subscriptions.end(reason) > 0) {
                LOG.warn(
                        "The watches and feeds of {} in keyspace '{}' have ended, because {}."
                                + " Restart that bundle, or register its listeners as KeyListener services.",
                        KeyspaceSource.of(bundle),
                        keyspace,
                        reason);
            }
            use.closeHandle.run();
        });
    }

    private synchronized List<Bundle> users(String keyspace) {
        return List.copyOf(uses.getOrDefault(keyspace, Map.of()).keySet());
    }

    private synchronized Optional<Use> take(String keyspace, Bundle bundle) {
        Optional<Use> use = Optional.ofNullable(uses.get(keyspace)).map(byBundle -> byBundle.remove(bundle));
        uses.remove(keyspace, Map.of());
        return use;
    }
}
