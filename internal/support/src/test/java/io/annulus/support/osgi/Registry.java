package io.annulus.support.osgi;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

/** A service registry without a framework. Any thread. */
final class Registry {

    private final List<Object> services = new ArrayList<>();
    private final List<Object> history = new ArrayList<>();

    BundleContext context() {
        return proxy(BundleContext.class, (self, method, arguments) -> register(arguments[1]));
    }

    synchronized List<Object> services() {
        return List.copyOf(services);
    }

    /** Every service that was ever registered. */
    synchronized List<Object> history() {
        return List.copyOf(history);
    }

    synchronized void await(Predicate<List<Object>> condition) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!condition.test(services)) {
            assertTrue(System.nanoTime() < deadline, services::toString);
            wait(1_000);
        }
    }

    private synchronized Object register(Object service) {
        services.add(service);
        history.add(service);
        notifyAll();
        return proxy(ServiceRegistration.class, (self, method, arguments) -> unregister(service));
    }

    private synchronized boolean unregister(Object service) {
        notifyAll();
        return services.remove(service);
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
