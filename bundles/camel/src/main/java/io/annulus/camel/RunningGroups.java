package io.annulus.camel;

import java.util.ArrayList;
import org.apache.camel.Route;
import org.apache.camel.ShutdownRunningTask;
import org.apache.camel.StatefulService;
import org.apache.camel.spi.ShutdownAware;
import org.apache.camel.support.service.ServiceSupport;

/** Makes the stop of a route wait for the groups that its aggregator is sending. Camel would fail them halfway, and they would be repeated. Thread-safe. */
final class RunningGroups extends ServiceSupport implements ShutdownAware {
    private final Route route;
    private final StatefulService aggregator;
    private final Deliveries deliveries;

    RunningGroups(Route route, StatefulService aggregator, Deliveries deliveries) {
        this.route = route;
        this.aggregator = aggregator;
        this.deliveries = deliveries;
    }

    static boolean areIn(Route route) {
        return new ArrayList<>(route.getServices())
                .stream()
                        .anyMatch(service ->
                                service instanceof RunningGroups groups && groups.getPendingExchangesSize() > 0);
    }

    void add(Deliveries.Delivery delivery) {
        // A route ignores a service that it has, and forgets all at a restart.
        synchronized (route.getServices()) {
            route.addService(this);
        }
        delivery.runAmong(this);
    }

    boolean canFinish() {
        return aggregator.isStarted();
    }

    @Override
    public int getPendingExchangesSize() {
        return (int) deliveries.all().stream()
                .filter(delivery -> delivery.runsAmong(this))
                .count();
    }

    @Override
    public boolean deferShutdown(ShutdownRunningTask task) {
        return false;
    }

    @Override
    public void prepareShutdown(boolean suspendOnly, boolean forced) {
        // The exchanges end by themselves.
    }
}
