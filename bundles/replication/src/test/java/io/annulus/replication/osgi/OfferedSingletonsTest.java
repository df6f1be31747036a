package io.annulus.replication.osgi;

import static io.annulus.simulator.fake.Proxies.proxy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Candidacy;
import io.annulus.api.Keyspace;
import io.annulus.api.Leases;
import io.annulus.api.Singleton;
import io.annulus.spi.health.Callbacks;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.NodeRuntime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

class OfferedSingletonsTest {
    private static final List<String> NAMES = List.of("mail", "billing", "reports");

    private final List<String> events = new CopyOnWriteArrayList<>();

    @Test
    void singletonsStopSideBySideAndBeforeTheirHandlesClose() {
        Phaser allAreStopping = new Phaser(NAMES.size());

        offerAndWithdraw(task -> new Thread(task).start(), allAreStopping::arriveAndAwaitAdvance);

        assertEachStoppedOnce();
    }

    @Test
    void singletonsStopEvenIfTheRuntimeHasClosed() {
        offerAndWithdraw(
                task -> {
                    throw new RejectedExecutionException("closed");
                },
                () -> {});

        assertEachStoppedOnce();
    }

    private void assertEachStoppedOnce() {
        assertEquals(Set.copyOf(NAMES), Set.copyOf(events.subList(0, NAMES.size())));
        assertEquals(List.of("handle", "handle", "handle"), events.subList(NAMES.size(), events.size()));
    }

    private void offerAndWithdraw(Callbacks apart, Runnable stop) {
        Leases leases = fake(Leases.class, Map.of("run", arguments -> (Candidacy) () -> {
            stop.run();
            events.add((String) arguments[0]);
            return CompletableFuture.completedFuture(true);
        }));
        Whiteboard.Handles handles = fake(
                Whiteboard.Handles.class,
                Map.of(
                        "open", any -> Optional.of(fake(Keyspace.class, Map.of("leases", none -> leases))),
                        "close", any -> events.add("handle")));
        NodeRuntime runtime = fake(
                NodeRuntime.class,
                Map.of(
                        "loop", none -> fake(EventLoop.class, Map.of("fault", any -> Optional.empty())),
                        "callbacksOf", any -> fake(Callbacks.class, Map.of("apart", purpose -> apart))));
        BundleContext context = fake(
                BundleContext.class,
                Map.of(
                        "getServiceReferences",
                                any -> NAMES.stream()
                                        .map(OfferedSingletonsTest::singleton)
                                        .toArray(ServiceReference<?>[]::new),
                        "getService", any -> fake(Singleton.class, Map.of()),
                        "ungetService", any -> true));
        OfferedSingletons singletons = new OfferedSingletons(context, runtime, "node");
        singletons.offer("other", handles);
        singletons.offer("jobs", handles);
        singletons.withdraw("other", handles);
        assertEquals(List.of(), events);
        singletons.withdraw("jobs", handles);
    }

    private static ServiceReference<?> singleton(String name) {
        Map<String, String> properties = Map.of("kv.keyspace", "jobs", Singleton.NAME, name);
        return fake(
                ServiceReference.class,
                Map.of(
                        "getProperty",
                        key -> properties.get(key[0]),
                        "getBundle",
                        none -> fake(Bundle.class, Map.of())));
    }

    /** Other methods return null. */
    private static <T> T fake(Class<T> type, Map<String, Function<Object[], Object>> methods) {
        return proxy(type, (self, method, arguments) -> switch (method.getName()) {
            case "hashCode" -> System.identityHashCode(self);
            case "equals" -> self == arguments[0];
            default -> methods.getOrDefault(method.getName(), any -> null).apply(arguments);
        });
    }
}
