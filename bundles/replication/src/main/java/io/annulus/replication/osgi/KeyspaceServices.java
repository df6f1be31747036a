package io.annulus.replication.osgi;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.admin.Problem;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.feed.KeyListener;
import io.annulus.api.feed.Subscription;
import io.annulus.replication.Replication;
import io.annulus.replication.keyspace.feed.RegisteredFeed;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.support.osgi.Resources;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;

/** Wires what bundles get from the keyspaces of one request path, and what they offer to them. */
final class KeyspaceServices {

    /** Further faults appear once these are fixed. */
    private static final int MOST_PROBLEMS = 20;

    private KeyspaceServices() {}

    /** The result offers nothing until it is started, and must be closed before the resources. */
    static OfferedKeyspaces open(
            Resources resources, Replication replication, NodeRuntime runtime, BlueprintHandles beans) {
        BundleContext context = resources.context();
        Annulus annulus = replication.annulus();
        resources.add(new ExpectedSingletons(context, replication)).open();
        Declarations declarations = resources.add(new Declarations(context));
        declarations.open();
        Whiteboard<KeyListener> listeners = resources.add(new Whiteboard<>(
                context, KeyListener.class, List.of(KeyListener.WATCH, KeyListener.FEED), KeyspaceServices::subscribe));
        OfferedSingletons singletons = resources.add(new OfferedSingletons(
                context, runtime, annulus.status().self().node().name()));
        OfferedKeyspaces offers = new OfferedKeyspaces(
                new OfferedKeyspace.Shared(context, listeners, singletons, beans, declarations),
                replication,
                runtime.loop());
        Predicate<String> exists = name -> annulus.keyspace(name).isPresent();
        resources.onClose(runtime.problems()
                .add(() -> Stream.concat(declarations.faults(exists), listeners.faults(exists))
                        .distinct()
                        .sorted()
                        .limit(MOST_PROBLEMS)
                        .map(fault -> Problem.degraded("declaration", fault))
                        .toList())::cancel);
        resources.onClose(runtime.problems().addWaits(offers::waits)::cancel);
        resources.onClose(replication.listenKeyspaces(offers::followSoon)::cancel);
        resources.onClose(replication.withdrawOnDrain(offers)::cancel);
        return offers;
    }

    private static Runnable subscribe(KeyListener listener, Keyspace handle, Map<String, String> properties) {
        boolean isFeed = Boolean.parseBoolean(properties.get(KeyListener.FEED));
        if (isFeed == properties.containsKey(KeyListener.WATCH)) {
            throw new IllegalArgumentException(
                    "Set either " + KeyListener.WATCH + " to a key, or " + KeyListener.FEED + " to true.");
        }
        Subscription subscription = isFeed
                ? handle.follow(FeedCursor.now(), new RegisteredFeed(listener, handle.records()))
                : handle.watch(properties.get(KeyListener.WATCH).getBytes(StandardCharsets.UTF_8), listener);
        return subscription::close;
    }
}
