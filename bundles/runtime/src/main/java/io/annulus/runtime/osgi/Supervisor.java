package io.annulus.runtime.osgi;

import io.annulus.api.admin.Problem;
import io.annulus.internal.task.ClassLoaders;
import io.annulus.spi.config.SettingsNotices;
import io.annulus.spi.health.NotRunning;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.text.EscapedLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleListener;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.FieldOption;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports every component of Annulus that has failed or is missing as a problem of the node, and restarts those that Declarative Services
 * has given up. It checks on a thread of its own: when a bundle or a service of Annulus comes or goes, and periodically.
 */
@Component(
        immediate = true,
        service = {})
public final class Supervisor {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Supervisor.class));
    private static final long HEALTHY_MILLIS = 5_000;
    private static final long UNHEALTHY_MILLIS = 1_000;
    private static final long CHANGED_MILLIS = 50;

    /** Longer than an activation that waits for the event loop. */
    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(45);

    @Reference
    private ServiceComponentRuntime components;

    /** Updated in place, as is the next. Felix replaces a list without a lock, so a service that has gone could stay in it. */
    @Reference(policy = ReferencePolicy.DYNAMIC, fieldOption = FieldOption.UPDATE)
    private final List<NotRunning> parts = new CopyOnWriteArrayList<>();

    @Reference(policy = ReferencePolicy.DYNAMIC, fieldOption = FieldOption.UPDATE)
    private final List<SettingsNotices> settings = new CopyOnWriteArrayList<>();

    private final Map<NodeRuntime, Cancellable> reporting = new ConcurrentHashMap<>();
    private final ServiceListener services = event -> checkIn(CHANGED_MILLIS);
    private final BundleListener bundles = event -> checkIn(CHANGED_MILLIS);
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1,
            task -> {
                Thread made = new Thread(null, ClassLoaders.releasedAfter(task), "kv-supervisor", 0, false);
                made.setDaemon(true);
                return made;
            },
            new ThreadPoolExecutor.DiscardPolicy());

    /** By component, since when it needs a restart; of the thread. */
    private final Map<String, Long> givenUpNanos = new HashMap<>();

    private BundleContext context;

    /** The check that waits, or null; guarded by this, as is the next. */
    private Future<?> next;

    private long nextMillis;

    /** Written by the thread, read by whoever asks for the node's health. */
    private volatile List<Problem> problems = List.of();

    @Activate
    void activate(BundleContext bundle) throws InvalidSyntaxException {
        context = bundle;
        thread.setRemoveOnCancelPolicy(true);
        context.addServiceListener(services, "(objectClass=io.annulus.*)");
        context.addBundleListener(bundles);
        checkIn(0);
    }

    @Deactivate
    void close() {
        thread.shutdownNow();
        context.removeBundleListener(bundles);
        context.removeServiceListener(services);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addRuntime(NodeRuntime runtime) {
        reporting.put(runtime, runtime.problems().add(() -> problems));
    }

    void removeRuntime(NodeRuntime runtime) {
        reporting.remove(runtime).cancel();
    }

    private synchronized void checkIn(long millis) {
        if (next != null && nextMillis <= millis) {
            return;
        }
        if (next != null) {
            next.cancel(false);
        }
        nextMillis = millis;
        next = thread.schedule(this::check, millis, TimeUnit.MILLISECONDS);
    }

    private void check() {
        synchronized (this) {
            next = null;
        }
        try {
            Inspection found = new Inspection(context, components, parts, settings);
            problems = found.faults().stream()
                    .map(fault -> Problem.degraded(Problem.COMPONENT, fault))
                    .toList();
            restart(found.givenUp());
            checkIn(problems.isEmpty() ? HEALTHY_MILLIS : UNHEALTHY_MILLIS);
        } catch (RuntimeException e) {
            // A bundle was stopped during the inspection.
            LOG.debug("Could not inspect the components.", e);
            checkIn(UNHEALTHY_MILLIS);
        }
    }

    private void restart(List<ComponentDescriptionDTO> givenUp) {
        long now = System.nanoTime();
        givenUpNanos.keySet().retainAll(givenUp.stream().map(each -> each.name).toList());
        for (ComponentDescriptionDTO component : givenUp) {
            if (now - givenUpNanos.computeIfAbsent(component.name, name -> now) > RESTART_NANOS) {
                givenUpNanos.remove(component.name);
                LOG.info("Component {} is not active and is being restarted.", component.name);
                components.disableComponent(component);
                components.enableComponent(component);
            }
        }
    }
}
