package io.annulus.regions;

import io.annulus.api.admin.Problem;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.Regions;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Completion;
import io.annulus.spi.region.Links;
import io.annulus.spi.region.Links.Link;
import io.annulus.spi.region.OtherRegions;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.support.loop.Steps;
import io.annulus.support.scan.Pacer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All links of one node. It does nothing while its ring has none. Owned by the event loop, except for the snapshots. */
public final class RegionNode {
    private static final Logger LOG = LoggerFactory.getLogger(RegionNode.class);
    private static final long TICK_MILLIS = 200;

    private final RegionsEnvironment environment;
    private final Members members;
    private final Surveys surveys;
    private final Pacer syncReads;
    private final LinkParts parts;
    private final UncheckedRestore restore;
    private final Regions service;
    private final Map<String, ActiveLink> links = new TreeMap<>();
    private final List<Cancellable> registrations = new ArrayList<>();
    private Cancellable timer = () -> {};
    private AgreedValues followed = AgreedValues.NONE;

    /** Written on the event loop, read by any thread. */
    private volatile List<LinkStatus> statuses = List.of();

    /** Written on the event loop, read by any thread. */
    private volatile List<Problem> problems = List.of();

    /** Written on the event loop, read by any thread. */
    private volatile boolean isRunning = true;

    public RegionNode(RegionsEnvironment environment) {
        this.environment = environment;
        this.members = new Members(environment);
        this.surveys = new Surveys(environment, members);
        this.syncReads = new Pacer(
                environment.loop(),
                environment.runtime().time(),
                environment.config().syncBytesPerSecond(),
                false);
        this.parts = new LinkParts(
                members,
                syncReads,
                new Roll(environment, members),
                new Departures(environment, members),
                surveys,
                new JointPurges(environment, this::link),
                this::passOn);
        this.restore = new UncheckedRestore(environment);
        this.service = new RegionService(environment, this, surveys);
    }

    public void start() {
        registrations.add(members.serve(
                new MemberHandler(environment, this::link, this::presence, syncReads), parts.roll()::calledBy));
        registrations.add(environment.rings().listen(state -> follow()));
        registrations.add(environment.host().attach(new Others()));
        registrations.add(environment.runtime().problems().add(() -> problems));
        environment.network().serve(new Gateway(environment, this::link, parts));
        follow();
    }

    public void close() {
        isRunning = false;
        timer.cancel();
        syncReads.close();
        links.values().forEach(link -> link.close("the node is stopping"));
        links.clear();
        registrations.forEach(Cancellable::cancel);
    }

    /** The service for operators and consumers. Any thread. */
    public Regions service() {
        return service;
    }

    /** Any thread. */
    boolean isRunning() {
        return isRunning;
    }

    /** Any thread. */
    List<LinkStatus> statuses() {
        return statuses;
    }

    Optional<ActiveLink> link(String region) {
        return Optional.ofNullable(links.get(region));
    }

    /** A region that was restored or detached no longer sends a third one what only this region has received from it. */
    private void passOn(Link lost) {
        links.forEach((region, other) -> {
            if (!region.equals(lost.region())) {
                other.sync(lost.received());
            }
        });
    }

    private Presence presence() {
        return new Presence(
                parts.roll().incarnation(),
                environment.epoch(),
                links.values().stream().anyMatch(ActiveLink::holdsUnlogged));
    }

    private void follow() {
        environment.ring().ifPresent(parts.departures()::follow);
        AgreedValues agreed = AgreedValues.of(environment.rings().state());
        if (agreed.equals(followed)) {
            // The phases of a small topology change can be shorter than a tick.
            links.values().forEach(ActiveLink::tick);
            return;
        }
        followed = agreed;
        Links next = new Links(agreed);
        for (ActiveLink active : List.copyOf(links.values())) {
            Link link = active.channel().link();
            next.to(link.region())
                    .filter(now -> now.id() == link.id())
                    .ifPresentOrElse(active.channel()::follow, () -> {
                        links.remove(link.region()).close("the link was detached");
                        passOn(link);
                    });
        }
        next.all()
                .forEach(link -> links.computeIfAbsent(
                        link.region(), region -> new ActiveLink(environment, next.name(), link, parts)));
        timer.cancel();
        tick();
    }

    private void tick() {
        if (!links.isEmpty()) {
            timer = environment.after(TICK_MILLIS, this::tick);
            parts.roll().tick();
            parts.departures().tick();
            restore.tick();
        }
        List<LinkStatus> now = links.values().stream().map(ActiveLink::tick).toList();
        for (LinkStatus status : now) {
            if (statuses.stream()
                    .noneMatch(before -> before.link().equals(status.link()) && before.state() == status.state())) {
                LOG.info(
                        "The link to region {} is {}. {}",
                        status.link().region(),
                        status.state().text(),
                        status.problem());
            }
        }
        statuses = now;
        problems = now.stream()
                .flatMap(status -> links.get(status.link().region()).problem(status).stream())
                .toList();
    }

    private final class Others implements OtherRegions {
        @Override
        public Purge beginPurge() {
            return new PurgeLeader(environment, RegionNode.this::link, parts.purges());
        }

        @Override
        public void catchUp(List<String> regions, int timeoutMillis, Completion<Boolean> completion) {
            List<Throwable> failures = new ArrayList<>();
            Steps open = new Steps();
            for (ActiveLink link : links.values()) {
                if (regions.contains(link.channel().link().region())) {
                    Runnable ended = open.add();
                    link.catchUps("").await(timeoutMillis, Completion.of(caughtUp -> ended.run(), failure -> {
                        failures.add(failure);
                        ended.run();
                    }));
                }
            }
            open.then(() -> failures.stream()
                    .findFirst()
                    .ifPresentOrElse(completion::onFailure, () -> completion.onResult(true)));
        }
    }
}
