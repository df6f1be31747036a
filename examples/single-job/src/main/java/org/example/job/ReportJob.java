package org.example.job;

import io.annulus.api.Singleton;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.osgi.annotation.bundle.Requirement;
import org.osgi.service.component.annotations.Component;

/** Logs a report every ten seconds. Every node has this component, and one of them runs it. {@code job:where} shows which. */
@Component(
        property = {"kv.keyspace=jobs", "kv.singleton=report", "osgi.command.scope=job", "osgi.command.function=where"})
// Has Karaf read OSGI-INF/configurator/annulus.json, which makes the keyspace.
@Requirement(namespace = "osgi.extender", name = "osgi.configurator", version = "1.0")
public final class ReportJob implements Singleton {
    private static final System.Logger LOG = System.getLogger(ReportJob.class.getName());

    private record Running(ScheduledExecutorService timer, long token) {}

    /** Written by the store's calls, read by the console. */
    private volatile Optional<Running> running = Optional.empty();

    @Override
    public void start(long token) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        // A real job sends the token along with its output, and the receiver refuses any lower token from then on.
        running = Optional.of(new Running(timer, token));
        timer.scheduleAtFixedRate(
                () -> LOG.log(System.Logger.Level.INFO, "Report with token " + token), 0, 10, TimeUnit.SECONDS);
    }

    @Override
    public void stop() {
        running.ifPresent(job -> job.timer().shutdownNow());
        running = Optional.empty();
    }

    /** The console command. */
    public void where() {
        System.out.println(state());
    }

    String state() {
        return running.map(job -> "runs here with token " + job.token()).orElse("stands by");
    }
}
