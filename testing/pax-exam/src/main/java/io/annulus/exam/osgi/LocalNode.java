package io.annulus.exam.osgi;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/** The services of the Karaf that this bundle runs in. They are looked up for each call, because a test may restart them. Thread-safe. */
record LocalNode(BundleContext context) {

    static final Duration LIMIT = Duration.ofMinutes(2);

    private static final String BOOT_FINISHED = "org.apache.karaf.features.BootFinished";

    /** Waits until Karaf has started its bundles, and the node serves and can reach a majority. */
    void awaitServing() {
        Await.within(LIMIT, () -> status().filter(this::isReady))
                .orElseThrow(() -> new IllegalStateException("The node does not serve after " + LIMIT.toSeconds()
                        + " s. Its problems: "
                        + find(Annulus.class, "(objectClass=*)")
                                .map(Annulus::problems)
                                .orElse(List.of("it has not started"))));
    }

    private boolean isReady(NodeStatus status) {
        return status.serving()
                && status.membersUp() > status.members() / 2
                && !references(BOOT_FINISHED, "(objectClass=*)").isEmpty();
    }

    Optional<NodeStatus> status() {
        return find(Annulus.class, "(objectClass=*)").map(Annulus::status);
    }

    Keyspace keyspace(String name) {
        return await(Keyspace.class, "(kv.keyspace=" + name + ")");
    }

    <T> T await(Class<T> type, String filter) {
        return Await.within(LIMIT, () -> find(type, filter))
                .orElseThrow(() -> new IllegalStateException("There is no " + type.getSimpleName() + " service with "
                        + filter + " after " + LIMIT.toSeconds() + " s."));
    }

    private <T> Optional<T> find(Class<T> type, String filter) {
        return references(type.getName(), filter).stream()
                .findAny()
                .map(reference -> type.cast(context.getService(reference)));
    }

    List<ServiceReference<?>> references(String type, String filter) {
        try {
            return Stream.ofNullable(context.getAllServiceReferences(type, filter))
                    .<ServiceReference<?>>flatMap(Stream::of)
                    .toList();
        } catch (InvalidSyntaxException e) {
            throw new IllegalArgumentException("The filter " + filter + " has an invalid name.", e);
        }
    }
}
