package io.annulus.replication.osgi;

import io.annulus.api.Keyspace;
import io.annulus.internal.task.ClassLoaders;
import io.annulus.replication.KeyspaceDefinition;
import io.annulus.replication.Replication;
import io.annulus.spi.config.SettingsNotices;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.text.EscapedLog;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.KeyspaceKeys;
import io.annulus.support.config.system.KarafValues;
import io.annulus.support.loop.LoopCall;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands one factory configuration {@code annulus.keyspace-NAME} to the request path. {@link OfferedKeyspaces} registers the services. */
@Component(
        immediate = true,
        service = {},
        configurationPid = "annulus.keyspace",
        configurationPolicy = ConfigurationPolicy.REQUIRE)
public final class KeyspaceComponent {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(KeyspaceComponent.class));

    private static final long WATCH_SECONDS = 2;
    private static final long RETRY_SECONDS = 10;

    private final BundleContext context;
    private final Replication replication;
    private final NodeRuntime runtime;

    /** Empty while the configuration is refused; of the framework's threads, one at a time. */
    private volatile Optional<Keyspace> opened = Optional.empty();

    /** What the doctor is shown of the current configuration. */
    private volatile Optional<ServiceRegistration<SettingsNotices>> notices = Optional.empty();

    /** Its thread exists only while a file is refused or retried. */
    private final ScheduledThreadPoolExecutor watcher = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(null, ClassLoaders.releasedAfter(task), "kv-refused-keyspace", 0, false);
        thread.setDaemon(true);
        return thread;
    });

    private Future<?> watch = CompletableFuture.completedFuture("none yet");
    private Map<String, Object> watched = Map.of();

    /** Completes once a keyspace that was opened too late is closed again. */
    private CompletableFuture<String> undone = CompletableFuture.completedFuture("none yet");

    @Activate
    public KeyspaceComponent(
            BundleContext context, @Reference Replication replication, @Reference NodeRuntime runtime) {
        this.context = context;
        this.replication = replication;
        this.runtime = runtime;
        watcher.setKeepAliveTime(1, TimeUnit.SECONDS);
        watcher.allowCoreThreadTimeOut(true);
        watcher.setRemoveOnCancelPolicy(true);
    }

    @Activate
    void activate(Map<String, Object> properties) {
        configure(properties);
    }

    /** A failure is logged, not thrown: Felix tells a component with this method of no correction once its activation has failed. */
    @Modified
    synchronized void configure(Map<String, Object> properties) {
        watch.cancel(false);
        String source = String.valueOf(properties.get("service.pid"));
        boolean isFileAtFault = false;
        try {
            KeyspaceSource origin = KeyspaceSource.of(properties, Stream.of(context.getBundles()));
            source = origin.place();
            Values values = KarafValues.unchecked(KeyspaceKeys.FILE, properties, source);
            isFileAtFault = hasFindings(values);
            KeyspaceDefinition keyspace = LoopCall.awaitUnlessRefused(
                            runtime.loop(), replication.configureKeyspaces(Map.of(origin.instance(), values)))
                    .get(origin.instance());
            KarafValues.warnOfDoubts(values);
            follow(keyspace.from(source));
            publish(Optional.of(KarafValues.kept(values, keyspace.notices())));
        } catch (IllegalArgumentException e) {
            LOG.error("{}", e.getMessage());
            withdraw();
            publish(Optional.of(new SettingsNotices(source, List.of(e.getMessage()), List.of())));
            // A second look at the file could already see the correction, and would then never apply it.
            if (isFileAtFault) {
                watchForCorrection(properties);
            }
        } catch (RuntimeException e) {
            LOG.error("{} may not have taken effect, and is retried in {} s.", source, RETRY_SECONDS, e);
            publish(Optional.of(
                    new SettingsNotices(source, List.of(source + " is being retried: " + e.getMessage()), List.of())));
            watched = properties;
            watch = watcher.schedule(() -> retry(properties), RETRY_SECONDS, TimeUnit.SECONDS);
        }
    }

    private synchronized void retry(Map<String, Object> properties) {
        if (!watch.isCancelled() && watched == properties) {
            configure(properties);
        }
    }

    /** Karaf reports only changed properties. A correction such as deleting a repeated line changes none, so the file is watched. */
    private void watchForCorrection(Map<String, Object> properties) {
        watch = watcher.scheduleWithFixedDelay(
                () -> retryIfCorrected(properties), WATCH_SECONDS, WATCH_SECONDS, TimeUnit.SECONDS);
        watched = properties;
    }

    private synchronized void retryIfCorrected(Map<String, Object> properties) {
        if (!watch.isCancelled() && watched == properties && isCorrected(properties)) {
            configure(properties);
        }
    }

    private static boolean isCorrected(Map<String, Object> properties) {
        try {
            return !hasFindings(KarafValues.unchecked(KeyspaceKeys.FILE, properties))
                    && KarafValues.isCurrent(KeyspaceKeys.FILE, properties);
        } catch (UncheckedIOException e) {
            LOG.debug("A refused file is unreadable, and is read again in {} s.", WATCH_SECONDS, e);
            return false;
        }
    }

    private static boolean hasFindings(Values values) {
        return !values.errors().isEmpty() || !values.doubts().isEmpty();
    }

    private void follow(KeyspaceDefinition definition) {
        EventLoop loop = runtime.loop();
        if (opened.isEmpty() || !LoopCall.await(loop, replication.retuneKeyspace(opened.get(), definition))) {
            withdraw();
            opened = Optional.of(open(definition));
        }
    }

    /** An opening that times out still runs. It is closed then, or the next one would be refused as a duplicate. */
    private Keyspace open(KeyspaceDefinition definition) {
        LoopCall.await(runtime.loop(), undone);
        CompletableFuture<Keyspace> opening =
                replication.openKeyspaces(List.of(definition)).get(0).toCompletableFuture();
        try {
            return LoopCall.awaitUnlessRefused(runtime.loop(), opening);
        } catch (IllegalStateException e) {
            undone = opening.thenCompose(
                            late -> replication.closeKeyspace(late.settings().name()))
                    .exceptionally(failure -> "never opened");
            throw e;
        }
    }

    private void publish(Optional<SettingsNotices> next) {
        notices.ifPresent(ServiceRegistration::unregister);
        notices = next.map(found -> context.registerService(SettingsNotices.class, found, null));
    }

    private void withdraw() {
        Optional<Keyspace> last = opened;
        opened = Optional.empty();
        last.ifPresent(keyspace -> LoopCall.await(
                runtime.loop(),
                replication.closeKeyspace(keyspace.settings().name()).toCompletableFuture()));
    }

    @Deactivate
    synchronized void close(int reason) {
        watch.cancel(false);
        watcher.shutdown();
        publish(Optional.empty());
        if (!Deactivation.endsRequestPath(reason)) {
            withdraw();
        }
    }
}
