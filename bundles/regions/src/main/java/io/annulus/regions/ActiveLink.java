package io.annulus.regions;

import io.annulus.api.admin.Problem;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.ring.Ring;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.Links.Link;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One link on this node: its channel and, if the link sends, its shipper. Owned by the event loop. */
final class ActiveLink {
    private static final long TOLERATED_MILLIS = 60_000;
    private static final long TOLERATED_LAG_MILLIS = 300_000;

    private final RegionsEnvironment environment;
    private final LinkParts parts;
    private final Channel channel;
    private final Credit credit;
    private final MissedPurges missed;

    /** By keyspace, or under the empty name for all. */
    private final Map<String, CatchUps> catchUps = new TreeMap<>();

    private Optional<Shipper> shipper = Optional.empty();
    private long wellNanos;
    private long senderId;

    ActiveLink(RegionsEnvironment environment, String ownName, Link link, LinkParts parts) {
        this.environment = environment;
        this.parts = parts;
        this.channel = new Channel(environment, ownName, link);
        this.credit = new Credit(environment);
        this.missed = new MissedPurges(environment, channel, parts.surveys(), this::catchUps);
        this.wellNanos = environment.nanos();
    }

    Channel channel() {
        return channel;
    }

    Credit credit() {
        return credit;
    }

    /** @param keyspace the only one that is waited for; empty for all */
    CatchUps catchUps(String keyspace) {
        return catchUps.computeIfAbsent(
                keyspace, name -> new CatchUps(environment, channel, parts.roll(), missed, name));
    }

    /** Returns the status afterwards. */
    LinkStatus tick() {
        RegionLink settings = channel.link().settings();
        int senders = environment.ring().map(Ring::owningMembers).orElse(1);
        credit.limit((settings.bytesPerSecond() + senders - 1) / senders);
        channel.tick();
        if (channel.link().sent().isEmpty()) {
            shipper.ifPresent(Shipper::close);
            shipper = Optional.empty();
            followSender();
        } else if (shipper.isEmpty()
                && channel.link().sent().stream().allMatch(environment.host().backlog()::covers)) {
            shipper = Optional.of(new Shipper(environment, channel, credit, parts));
        }
        shipper.ifPresent(Shipper::tick);
        missed.tick();
        List.copyOf(catchUps.values()).forEach(CatchUps::tick);
        LinkStatus status = status();
        wellNanos = status.problem().isEmpty() ? environment.nanos() : wellNanos;
        return status;
    }

    /** A link that only receives stores no id of the other side, so the first one counts as a change too. */
    private void followSender() {
        if (channel.isUp() && channel.remoteId() != senderId) {
            senderId = channel.remoteId();
            parts.lostSender().accept(channel.link());
        }
    }

    /** Makes a full sync due for those of some keyspaces that the link sends. */
    void sync(List<String> keyspaces) {
        shipper.ifPresent(
                running -> keyspaces.stream().filter(channel.link()::sends).forEach(running::needsSync));
    }

    void close(String why) {
        shipper.ifPresent(Shipper::close);
        credit.close();
        channel.close(why);
        List.copyOf(catchUps.values()).forEach(waiting -> waiting.close(why));
    }

    /** The wall time after which a write of this region may not have reached the other one. */
    long sentMillis() {
        return shipper.filter(Shipper::isComplete)
                .map(running -> environment.runtime().clock().millis() - running.backlogMillis())
                .orElse(0L);
    }

    /** Why the copy of a linearizable keyspace cannot follow its home. */
    Optional<String> strayCopy(String keyspace) {
        return missed.strayCopy(keyspace);
    }

    boolean hasMissedNoPurge(LinkedKeyspace keyspace) {
        return missed.knowsOfNone(keyspace);
    }

    /** Whether this node may hold writes for the other region that are in no backlog. */
    boolean holdsUnlogged() {
        return shipper.map(Shipper::holdsUnlogged).orElse(!channel.link().sent().isEmpty());
    }

    /** @param keyspace the only one that must be complete; empty for all */
    Progress progress(String keyspace) {
        return shipper.map(running -> running.progress(status(), keyspace))
                .orElseGet(() -> new Progress(
                        environment.epoch(), status(), Progress.NOT_SENDING, false, false, Unsent.NOTHING));
    }

    LinkStatus status() {
        Link link = channel.link();
        Optional<String> refusal = refusal();
        LinkStatus.State state;
        if (!channel.isUp()) {
            state = link.isPaused()
                    ? LinkStatus.State.PAUSED
                    : channel.isRefused() ? LinkStatus.State.REFUSED : LinkStatus.State.DOWN;
        } else if (refusal.isPresent()) {
            state = LinkStatus.State.REFUSED;
        } else {
            state = shipper.map(Shipper::isSyncing).orElse(!link.sent().isEmpty())
                    ? LinkStatus.State.SYNCING
                    : LinkStatus.State.UP;
        }
        return new LinkStatus(
                link.settings(),
                state,
                shipper.map(Shipper::lagMillis).orElse(link.sent().isEmpty() ? 0L : 1L),
                shipper.map(Shipper::lagBytes).orElse(0L),
                shipper.map(Shipper::lastSyncMillis).orElse(0L),
                channel.sentBytes(),
                channel.isUp()
                        ? refusal.or(() -> shipper.flatMap(Shipper::problem))
                                .or(missed::problem)
                                .orElse("")
                        : channel.problem());
    }

    private Optional<String> refusal() {
        for (String name : channel.link().settings().keyspaces()) {
            Optional<String> why = channel.refusal(name).or(() -> shipper.flatMap(running -> running.heldBack(name)));
            if (why.isPresent()) {
                return Optional.of("keyspace '" + name + "' is not replicated: " + why.get());
            }
        }
        return Optional.empty();
    }

    /** What an operator must know. A short failure is no problem yet. */
    Optional<Problem> problem(LinkStatus status) {
        String region = status.link().region();
        Optional<String> clocks = status.link().keyspaces().stream()
                .flatMap(name -> channel.clockRefusal(name).stream())
                .findFirst();
        if (clocks.isPresent()) {
            return Optional.of(Problem.degraded(
                    Problem.REGIONS,
                    "The link to region " + region + " holds back last-write-wins keyspaces: " + clocks.get() + "."));
        }
        if (environment.millisSince(wellNanos) > TOLERATED_MILLIS) {
            return Optional.of(Problem.degraded(
                    Problem.REGIONS,
                    "The link to region " + region + " is held up: " + status.problem()
                            + ". Writes wait in the backlog, and tombstones are not purged. Check kv:regions. If that region is lost, run kv:region detach "
                            + region + "."));
        }
        // A member that is down explains hints, and is a problem of its own.
        Optional<String> unlogged = shipper.flatMap(running -> running.unloggedCause(TOLERATED_LAG_MILLIS))
                .filter(any -> environment.ring().stream()
                        .flatMap(ring -> ring.members().stream())
                        .allMatch(environment::isReachable));
        if (unlogged.isPresent()) {
            return Optional.of(Problem.degraded(
                    Problem.REGIONS,
                    "Region " + region + " has been unable to catch up for more than 5 minutes: " + unlogged.get()
                            + ". Check kv:hints and kv:repair --status on that node."));
        }
        return Optional.of(
                        Problem.degraded(
                                Problem.REGIONS,
                                "The link to region " + region
                                        + " is more than 5 minutes behind. Check its bandwidth and rate limit with kv:regions."))
                .filter(any -> shipper.map(Shipper::backlogMillis).orElse(0L) > TOLERATED_LAG_MILLIS);
    }
}
