package org.example.orders;

import io.annulus.api.Singleton;
import io.annulus.api.map.Maps;
import java.lang.System.Logger.Level;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.osgi.annotation.bundle.Requirement;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Settles the orders every second, on one node. It needs no fencing token, because two settlements at once do no harm. */
@Component(property = {"kv.keyspace=jobs", "kv.singleton=settler"})
@Requirement(namespace = "osgi.extender", name = "osgi.configurator", version = "1.0") // Karaf then reads annulus.json.
public final class Settler implements Singleton {

    private static final System.Logger LOG = System.getLogger(Settler.class.getName());

    private final Orders orders;
    private ScheduledExecutorService timer;

    @Activate
    public Settler(@Reference Maps maps) {
        orders = new Orders(maps);
    }

    @Override
    public synchronized void start(long token) {
        timer = Executors.newSingleThreadScheduledExecutor();
        timer.scheduleWithFixedDelay(this::settle, 0, 1, TimeUnit.SECONDS);
    }

    @Override
    public synchronized void stop() {
        if (timer != null) {
            timer.shutdown();
        }
    }

    private void settle() {
        try {
            orders.settle();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "Settling failed. The next round repeats it.", e);
        }
    }
}
