package io.annulus.regions;

import io.annulus.api.region.LinkStatus;
import io.annulus.api.ring.Movement;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Cancellable;
import io.annulus.spi.region.Backlog;
import io.annulus.spi.region.LateCopies;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.Links.Link;
import io.annulus.spi.repair.Pacer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Sends this node's writes over one link. There is no leader: each owner follows its own backlog, twice. The first pass sends the keys of which
 * this node is the first owner that is up. The second pass follows the first passes of the other owners and offers all other keys, so an owner
 * that fails costs only delay. What the backlog cannot cover is left to a {@link FullSync}. Owned by the event loop.
 */
final class Shipper {
    /** Writes are collected for so long. */
    private static final long LINGER_MILLIS = 80;

    private static final long POLL_MILLIS = 400;
    private static final long STORE_MILLIS = 2_000;

    /** The owners of a key log the same write at most about so far apart. */
    private static final long SPREAD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final RegionsEnvironment environment;
    private final Backlog backlog;
    private final Channel channel;
    private final Credit credit;
    private final Members members;
    private final Pacer syncReads;
    private final LinkLedger ledger;
    private final Cancellable listening;
    private final CoOwners coOwners;
    private Timeline timeline;
    private BacklogPass first;
    private BacklogPass second;
    private Optional<FullSync> sync = Optional.empty();
    private long syncMark;
    private long polledNanos;
    private long storedNanos;
    private boolean isPolling;
    private boolean isLingering;

    /** The backlog must cover the link's keyspaces. */
    Shipper(RegionsEnvironment environment, Channel channel, Credit credit, Members members, Pacer syncReads) {
        this.environment = environment;
        this.backlog = environment.host().backlog();
        this.channel = channel;
        this.credit = credit;
        this.members = members;
        this.syncReads = syncReads;
        this.ledger = new LinkLedger(environment.system(), channel.link());
        this.coOwners = new CoOwners(environment);
        this.polledNanos = environment.nanos();
        this.storedNanos = environment.nanos();
        boolean isKnown = ledger.cursor() >= 0 && ledger.cursor() <= backlog.end();
        long lagMillis = isKnown ? Math.max(0, wallMillis() - ledger.sentMillis()) : 0;
        begin(
                isKnown ? ledger.cursor() : backlog.end(),
                environment.nanos() - TimeUnit.MILLISECONDS.toNanos(lagMillis));
        if (!isKnown) {
            keyspaces().forEach(this::needsSync);
        }
        this.listening = backlog.listen(this::onWrite);
    }

    void tick() {
        ledger.noteRemote(channel.remoteId());
        if (second.cursor() < backlog.first() || ownsNothing()) {
            skipBacklog();
        }
        if (ownsNothing()) {
            sync.ifPresent(FullSync::close);
            sync = Optional.empty();
        }
        timeline.note(backlog.next(), backlog.recordBytes(), environment.nanos(), second.cursor());
        first.advanceTo(backlog.end());
        second.advanceTo(0);
        followSync();
        if (!isPolling
                && environment.millisSince(polledNanos) >= POLL_MILLIS
                && (second.cursor() < first.cursor()
                        || sync.filter(FullSync::isWaiting).isPresent())) {
            poll();
        }
        if (environment.millisSince(storedNanos) >= STORE_MILLIS) {
            store();
        }
    }

    void close() {
        listening.cancel();
        first.close();
        second.close();
        sync.ifPresent(FullSync::close);
        store();
    }

    /** The age of the oldest entry that both passes have not passed. */
    long lagMillis() {
        return lagOf(second);
    }

    long lagBytes() {
        return second.cursor() >= backlog.next()
                ? 0
                : Math.max(
                        backlog.next() - second.cursor(),
                        backlog.recordBytes() - timeline.passedBytes(second.cursor()));
    }

    long lastSyncMillis() {
        return ownsNothing() ? Long.MAX_VALUE : ledger.lastSyncMillis();
    }

    boolean isSyncing() {
        return sync.isPresent() || !isComplete();
    }

    Optional<String> problem() {
        return first.problem().or(second::problem).or(() -> sync.flatMap(FullSync::problem));
    }

    /** After the switch to new owners, the first pass of an old one may have skipped keys that its second pass takes for sent. */
    boolean isComplete() {
        boolean isSwitched = environment
                .ring()
                .flatMap(Ring::movement)
                .filter(move -> move.phase() == Movement.Phase.SWITCHED)
                .isPresent();
        return !isSwitched && (ownsNothing() || keyspaces().stream().allMatch(this::isSynced));
    }

    Progress progress(LinkStatus status) {
        boolean isSending = channel.isUp()
                && first.problem().isEmpty()
                && environment.host().hasCurrentData();
        boolean isSyncingFirst = isSending
                && sync.map(running ->
                                running.isSyncingFirst() && running.problem().isEmpty())
                        .orElseGet(() -> !due().isEmpty());
        return new Progress(
                environment.epoch(),
                status,
                isSending ? lagOf(first) : Progress.NOT_SENDING,
                isComplete(),
                isSyncingFirst);
    }

    private void begin(long cursor, long sentNanos) {
        timeline = new Timeline(cursor, backlog.recordBytes(), sentNanos);
        first = new BacklogPass(environment, channel, credit, new PassRules(true), cursor, backlog.end());
        second = new BacklogPass(environment, channel, credit, new PassRules(false), cursor, Long.MAX_VALUE);
    }

    private void skipBacklog() {
        first.close();
        second.close();
        keyspaces().forEach(this::needsSync);
        begin(backlog.end(), timeline.passedNanos(ownsNothing() ? backlog.end() : second.cursor()));
    }

    private void needsSync(String keyspace) {
        ledger.needsSync(keyspace);
        sync.ifPresent(running -> running.missed(keyspace));
    }

    private void onWrite() {
        if (!isLingering) {
            isLingering = true;
            environment.after(LINGER_MILLIS, () -> {
                isLingering = false;
                first.advanceTo(backlog.end());
            });
        }
    }

    private void poll() {
        long askedNanos = environment.nanos();
        polledNanos = askedNanos;
        isPolling = true;
        Progress.ask(members, coOwners.of(keyspaces()), channel.link().settings(), others -> {
            isPolling = false;
            long lagMillis =
                    others.stream().mapToLong(Progress::firstLagMillis).max().orElse(0);
            long sentNanos = askedNanos - TimeUnit.MILLISECONDS.toNanos(Math.max(0, lagMillis)) - SPREAD_NANOS;
            second.advanceTo(Math.min(first.cursor(), timeline.positionAt(sentNanos)));
            if (others.stream().noneMatch(Progress::isSyncingFirst)) {
                sync.filter(FullSync::isWaiting).ifPresent(FullSync::beginOtherArcs);
            }
        });
    }

    /** A full sync that is outdated still runs to its end, or a backlog that keeps overflowing would leave some arcs out for ever. */
    private void followSync() {
        sync.filter(FullSync::isDone).ifPresent(done -> {
            ledger.synced(done.synced(), syncMark, wallMillis());
            sync = Optional.empty();
        });
        if (sync.isEmpty() && !due().isEmpty() && environment.maySend()) {
            syncMark = mark();
            sync = Optional.of(new FullSync(environment, channel, credit, syncReads, due()));
        }
        sync.ifPresent(FullSync::pump);
    }

    private List<LinkedKeyspace> due() {
        long periodMillis = TimeUnit.SECONDS.toMillis(environment.config().syncSeconds());
        boolean isPeriodic = periodMillis > 0 && wallMillis() - ledger.lastSyncMillis() >= periodMillis;
        return keyspaces().stream()
                .filter(name -> channel.isUp()
                        && (isPeriodic || !isSynced(name))
                        && backlog.covers(name)
                        && channel.refusal(name).isEmpty())
                .flatMap(name -> environment.host().keyspace(name).stream())
                .toList();
    }

    private boolean isSynced(String keyspace) {
        return ledger.isSynced(keyspace, mark());
    }

    /**
     * Stands for all that calls for a full sync when it changes: the other side of the link, an operator's change or request, and the
     * owners of this ring, whose new copies are in no backlog.
     */
    private long mark() {
        Link link = channel.link();
        return Token.of(Terms.bytes(ledger.remoteId() + " " + link.syncs() + " "
                        + environment.ring().map(Ring::settledEpoch).orElse(0L) + " "
                        + environment.membership().self().storeId() + " " + LateCopies.count(environment.system())))
                .high();
    }

    private void store() {
        storedNanos = environment.nanos();
        ledger.store(second.cursor(), wallMillis() - lagMillis());
    }

    private long lagOf(BacklogPass pass) {
        return pass.cursor() >= backlog.next() ? 0 : environment.millisSince(timeline.passedNanos(pass.cursor()));
    }

    private Set<String> keyspaces() {
        return channel.link().settings().keyspaces();
    }

    private boolean ownsNothing() {
        Standing standing = environment.rings().state().standing();
        return standing == Standing.CLIENT || standing == Standing.JOINING;
    }

    private long wallMillis() {
        return environment.runtime().clock().millis();
    }

    private final class PassRules implements BacklogPass.Rules {
        private final boolean isFirstPass;

        PassRules(boolean isFirstPass) {
            this.isFirstPass = isFirstPass;
        }

        @Override
        public boolean includes(Replicas replicas) {
            List<RingMember> owners = replicas.read().list().owners();
            return isFirstPass
                    ? owners.stream().filter(environment::isReachable).limit(1).anyMatch(owner -> owner.node()
                            .equals(environment.self()))
                    : replicas.takesWrites(environment.self())
                            && !owners.get(0).node().equals(environment.self());
        }

        @Override
        public void skipped(String keyspace) {
            needsSync(keyspace);
        }

        @Override
        public void lost() {
            skipBacklog();
        }
    }
}
