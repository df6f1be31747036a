package io.annulus.repair.backup;

import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.backup.BackupStatus;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Completion;
import io.annulus.api.runtime.TimeSource;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Definitions;
import io.annulus.support.loop.Completions;
import io.annulus.support.peer.Majority;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Claims backups when they are due, watches them and records their results. Owned by the event loop, but for {@link #health}. */
public final class BackupScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(BackupScheduler.class);
    private static final long LOOK_NANOS = 500_000_000L;
    private static final long VOTE_PAUSE_NANOS = 5_000_000_000L;
    private static final long LOST_MILLIS = 5_000;
    private static final long STALL_MINUTES = 15;
    private static final long CLOCK_SLACK_MILLIS = 60_000;
    private static final String OLD_LEVEL = "Backups need feature level 3. Run kv:upgrade --commit.";

    private final BackupEnvironment node;
    private final NodeId self;
    private final TimeSource time;
    private final BackupConfig.Schedule schedule;
    private final Consumer<BackupJob> worker;
    private final Unchanged sameGood;
    private final Unchanged sameDue;
    private final Unchanged sameSteps;
    private final Unchanged sameSilence;
    private final List<Runnable> awaitingRecord = new ArrayList<>();
    private Optional<BackupJob> job = Optional.empty();
    private Cancellable timer = () -> {};
    private long nextVoteNanos;
    private boolean isVoting;
    private boolean isClosed;

    /** Written on the event loop, read by any thread. */
    private volatile BackupHealth health;

    /** @param worker takes a scheduled backup on another thread */
    public BackupScheduler(BackupEnvironment node, Consumer<BackupJob> worker) {
        this.node = node;
        this.worker = worker;
        self = node.settings().node();
        time = node.runtime().time();
        schedule = node.config().schedule();
        sameGood = new Unchanged(time);
        sameDue = new Unchanged(time);
        sameSteps = new Unchanged(time);
        sameSilence = new Unchanged(time);
        nextVoteNanos = time.nanos();
    }

    /** A node without a directory looks too, because it may have had a claim before its configuration changed. */
    public void start() {
        timer = node.runtime().loop().schedule(LOOK_NANOS, this::start);
        look();
    }

    public void close() {
        isClosed = true;
        timer.cancel();
        job.ifPresent(running -> running.fail("The node stopped, or its configuration changed."));
    }

    public BackupHealth health() {
        return health;
    }

    /** Claims a backup for an operator, who then takes it. */
    public void claimNow(Completion<BackupJob> done) {
        Optional<Series> series = seen();
        obstacle(series)
                .ifPresentOrElse(why -> done.onFailure(new IllegalStateException(why)), () -> claim(series, done));
    }

    /** Tries to record a result at once, and brings {@link #health} up to date. */
    public void refresh(Runnable done) {
        look();
        if (isVoting) {
            awaitingRecord.add(done);
        } else {
            done.run();
        }
    }

    private void look() {
        Optional<Series> series = seen();
        Optional<Claim> running = series.flatMap(Series::running);
        job.ifPresent(own -> watch(own, running));
        health = new BackupHealth(
                status(series), obstacle(series), series.map(Series::failure).filter(text -> !text.isEmpty()));
        boolean isTurn = isTurn(series);
        if (isClosed
                || isVoting
                || time.nanos() - nextVoteNanos < 0
                || node.rings().votesOnlyOnRequest()) {
            return;
        }
        if (running.filter(claim -> claim.node().equals(self)).isPresent()) {
            record(series.orElseThrow());
        } else if (isTurn) {
            claim(
                    series,
                    Completion.of(
                            worker,
                            failure -> LOG.info("This node did not get the due backup: {}", failure.getMessage())));
        }
    }

    private AgreedValues agreed() {
        return AgreedValues.of(node.rings().state());
    }

    /** The ring's series, in which the backup of a node that is down has failed. */
    private Optional<Series> seen() {
        Optional<Series> series = Series.of(agreed());
        Optional<Claim> silent = series.flatMap(Series::running).filter(claim -> !up().contains(claim.node()));
        return sameSilence.millis(silent) >= LOST_MILLIS && silent.isPresent()
                ? series.map(known -> known.failed("That node went down."))
                : series;
    }

    private Set<NodeId> up() {
        return Stream.concat(
                        Stream.of(self),
                        node.annulus().members().stream()
                                .filter(view -> view.status() != MemberStatus.DOWN)
                                .map(view -> view.member().node()))
                .collect(Collectors.toSet());
    }

    private void watch(BackupJob own, Optional<Claim> running) {
        if (!running.equals(Optional.of(own.claim()))) {
            own.fail("Another node has taken the backup over, or a restore has begun.");
        } else if (sameSteps.millis(List.of(own.claim(), own.steps())) > TimeUnit.MINUTES.toMillis(STALL_MINUTES)) {
            own.fail(
                    "It made no progress for " + STALL_MINUTES + " minutes. Check the disk or mount of the directory.");
        }
    }

    private BackupStatus status(Optional<Series> series) {
        Optional<Claim> good = series.flatMap(Series::good);
        long wallAge = series.map(known -> nowMillis() - known.sinceMillis()).orElse(0L);
        long age = Math.max(wallAge, sameGood.millis(good));
        boolean isOld = node.rings()
                .state()
                .ring()
                .filter(ring -> ring.featureLevel() < FeatureLevel.THIRD)
                .isPresent();
        Optional<Path> directory = node.config().directory();
        return new BackupStatus(
                directory,
                series.flatMap(Series::running).map(Claim::attempt),
                good.map(Claim::attempt),
                isOld
                        ? directory.map(any -> OLD_LEVEL)
                        : series.filter(known -> known.failures() > 0).map(Series::failure),
                age,
                directory.isPresent() && (age > schedule.maxAgeMillis() || wallAge < -CLOCK_SLACK_MILLIS),
                restoring(agreed()));
    }

    private static Optional<String> restoring(AgreedValues agreed) {
        return RestoreMark.allOf(agreed).values().stream()
                .map(RestoreMark::backup)
                .findFirst();
    }

    private Optional<String> obstacle(Optional<Series> series) {
        Optional<Ring> ring = node.rings().state().ring();
        if (node.config().directory().isEmpty()) {
            return Optional.of("This node takes no backups. Set path in annulus.backup.cfg.");
        }
        if (ring.isEmpty() || isClosed) {
            return Optional.of("This node is starting or stopping. Retry when it serves.");
        }
        if (!Definitions.areAgreed(ring.get())) {
            return Optional.of(OLD_LEVEL);
        }
        if (node.rings().votesOnlyOnRequest()) {
            return Optional.of("This node runs on a copied data directory. Declare that directory the latest.");
        }
        if (!node.runtime().clock().isTrusted()
                || !node.runtime().clock().confirmed().isConfirmed()) {
            return Optional.of("The other nodes have not confirmed this node's clock. Correct it, or retry.");
        }
        return restoring(agreed()).map(BackupHealth::unfinished).or(() -> series.flatMap(Series::running)
                .or(() -> job.filter(BackupJob::hasThreads).map(BackupJob::claim))
                .map(claim -> "Backup " + claim.name() + " is still running on "
                        + claim.node().name() + ". Wait for it."));
    }

    private boolean isTurn(Optional<Series> series) {
        int failures = series.map(Series::failures).orElse(0);
        boolean isDue = health.obstacle().isEmpty()
                && (failures > 0
                        || series.flatMap(Series::good).map(this::isOutdated).orElse(true));
        long dueMillis = sameDue.millis(List.of(series, isDue));
        long pauseMillis = failures == 0 ? 0 : Turns.retryMillis(failures, schedule.everyMillis());
        return isDue
                && dueMillis >= pauseMillis
                && dueMillis >= pauseMillis + Turns.waitMillis(self, up(), series)
                && canBegin();
    }

    /** The monotonic clock keeps backups coming after the wall clock was set back. */
    private boolean isOutdated(Claim good) {
        return schedule.periodOf(nowMillis()) > schedule.periodOf(good.startMillis())
                || sameGood.millis(Optional.of(good)) > schedule.everyMillis();
    }

    private long nowMillis() {
        return node.runtime().clock().confirmed().estimateMillis();
    }

    private boolean canBegin() {
        List<RingMember> voters = node.rings().state().ring().orElseThrow().voters();
        return voters.stream().map(RingMember::node).filter(up()::contains).count() >= Majority.of(voters.size())
                && !node.annulus().keyspaces().isEmpty()
                && node.annulus().status().serving();
    }

    private void claim(Optional<Series> series, Completion<BackupJob> done) {
        if (isVoting) {
            done.onFailure(new IllegalStateException("This node is beginning or ending a backup. Retry."));
            return;
        }
        long now = nowMillis();
        Series next = series.map(known -> known.claimed(self, now))
                .orElseGet(() -> Series.first(node.runtime().random().nextLong(), self, now));
        vote(next, Completions.then(done, ring -> {
            if (isClosed) {
                done.onFailure(new IllegalStateException("The node is stopping. No backup was taken."));
                return;
            }
            Set<String> keyspaces =
                    new TreeSet<>(ring.agreed().under(Definitions.KEYSPACE).keySet());
            keyspaces.removeAll(node.config().excluded());
            job = Optional.of(new BackupJob(next.last(), keyspaces));
            done.onResult(job.get());
        }));
    }

    private void record(Series series) {
        Optional<BackupJob> own = job.filter(known -> known.claim().equals(series.last()));
        if (own.isEmpty() || own.get().hasResult()) {
            Optional<String> failure = own.map(BackupJob::failure)
                    .orElse(Optional.of("That node restarted, was reconfigured or lost the voters."));
            Series ended = failure.map(series::failed)
                    .orElseGet(() -> series.succeeded(own.get().warning()));
            vote(
                    own.filter(BackupJob::endsSeries).isPresent()
                            ? ended.restarted(node.runtime().random().nextLong())
                            : ended,
                    Completion.of(
                            ring -> {},
                            cause -> LOG.info("The result of a backup is not recorded yet: {}", cause.getMessage())));
        }
    }

    /** Replaces the series only if it is still the one that this node knows. */
    private void vote(Series next, Completion<Ring> done) {
        Optional<Series> before = Series.of(agreed());
        isVoting = true;
        node.rings()
                .agree(
                        ring -> {
                            if (!Series.of(ring.agreed()).equals(before)
                                    || restoring(ring.agreed()).isPresent()) {
                                throw new IllegalStateException(
                                        "Another backup or a restore has just begun. See kv:backup status.");
                            }
                            return next.addTo(ring.agreed());
                        },
                        Completion.of(
                                ring -> voted(0, () -> done.onResult(ring)),
                                failure -> voted(VOTE_PAUSE_NANOS, () -> done.onFailure(failure))));
    }

    private void voted(long pauseNanos, Runnable then) {
        isVoting = false;
        nextVoteNanos = time.nanos() + pauseNanos;
        then.run();
        look();
        awaitingRecord.forEach(Runnable::run);
        awaitingRecord.clear();
    }
}
