package io.annulus.camel;

import io.annulus.api.lock.Leadership;
import io.annulus.api.lock.Locks;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.cluster.CamelClusterMember;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.support.cluster.AbstractCamelClusterView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The election for one namespace. It knows only the local member. Any thread. */
final class LeaseView extends AbstractCamelClusterView {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseView.class);
    private static final int REMINDER_SECONDS = 60;
    private static final int REJOIN_SECONDS = 10;

    private final Locks locks;
    private final CamelClusterMember self = new LocalMember();

    /** Held while listeners run, so that the last call that each gets shows the current state. */
    private final Object announcing = new Object();

    private final Object electing = new Object();
    private final AtomicInteger reminders = new AtomicInteger();

    /** Guarded by {@link #electing}. */
    private Optional<Leadership> election = Optional.empty();

    /** The election that last reported a change. Any thread. */
    private volatile Optional<Leadership> reported = Optional.empty();

    private Optional<ScheduledExecutorService> timer = Optional.empty();

    LeaseView(CamelClusterService service, String namespace, Locks locks) {
        super(service, namespace);
        this.locks = locks;
    }

    OptionalLong token() {
        return reported.map(Leadership::token).orElseGet(OptionalLong::empty);
    }

    @Override
    public Optional<CamelClusterMember> getLeader() {
        return Optional.of(self).filter(CamelClusterMember::isLeader);
    }

    @Override
    public CamelClusterMember getLocalMember() {
        return self;
    }

    @Override
    public List<CamelClusterMember> getMembers() {
        return List.of(self);
    }

    @Override
    protected void doStart() {
        join();
        ScheduledExecutorService tasks = getCamelContext()
                .getExecutorServiceManager()
                .newSingleThreadScheduledExecutor(this, "AnnulusClusterView");
        timer = Optional.of(tasks);
        tasks.scheduleWithFixedDelay(() -> logFailure("notify the routes", this::remind), 1, 1, TimeUnit.SECONDS);
        tasks.scheduleWithFixedDelay(
                () -> logFailure("join the election", this::join), REJOIN_SECONDS, REJOIN_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    protected void doStop() {
        timer.ifPresent(tasks -> getCamelContext().getExecutorServiceManager().shutdownNow(tasks));
        leave();
    }

    /** A follower repeats this, because an election ends unnoticed when the keyspace behind a Blueprint proxy is reopened. */
    private void join() {
        synchronized (electing) {
            if (isRunAllowed() && !self.isLeader()) {
                leave();
                election = Optional.of(locks.elect(getNamespace(), this::onChange));
            }
        }
    }

    private void leave() {
        synchronized (electing) {
            election.ifPresent(joined -> logFailure("release the lease", joined::close));
            election = Optional.empty();
        }
    }

    private void onChange(Leadership leadership) {
        reported = Optional.of(leadership);
        reminders.set(REMINDER_SECONDS);
        announce();
    }

    /** Camel 4 starts a master consumer some time after the grant, and does not check whether the leadership was lost meanwhile. */
    private void remind() {
        if (!self.isLeader() && reminders.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            announce();
        }
    }

    private void announce() {
        synchronized (announcing) {
            fireLeadershipChangedEvent(getLeader());
        }
    }

    private void logFailure(String what, Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            LOG.warn("Could not {} of namespace '{}'.", what, getNamespace(), e);
        }
    }

    private final class LocalMember implements CamelClusterMember {
        @Override
        public String getId() {
            return getClusterService().getId();
        }

        @Override
        public boolean isLeader() {
            return token().isPresent();
        }

        @Override
        public boolean isLocal() {
            return true;
        }
    }
}
