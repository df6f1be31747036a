package io.annulus.regions;

import io.annulus.api.region.RegionLink;
import io.annulus.api.runtime.Cancellable;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.Links;
import io.annulus.spi.region.Links.Link;
import io.annulus.spi.region.RegionReply;
import io.annulus.spi.region.RegionRequest;
import io.annulus.spi.region.RegionRequest.Item;
import io.annulus.spi.region.RegionRequest.Kind;
import io.annulus.spi.ring.AgreedValues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Serves the connections of other regions. A connection can use only the keyspaces of its link that its greeting has agreed on. Owned by the event loop. */
final class Gateway implements LinkNetwork.Server {
    private static final long MOST_TICKET_MILLIS = 60_000;

    /** A ticket is valid for this part of the purge's quiet time at most. */
    private static final int QUIET_PARTS = 3;

    private final RegionsEnvironment environment;
    private final Function<String, Optional<ActiveLink>> active;
    private final Surveys surveys;
    private final Holdings holdings;
    private final Sink sink;
    private final Roll roll;
    private final PurgeGuest purge;
    private final AtomicReference<Links> parsed = new AtomicReference<>(Links.NONE);

    Gateway(RegionsEnvironment environment, Function<String, Optional<ActiveLink>> active, LinkParts parts) {
        this.environment = environment;
        this.active = active;
        this.surveys = parts.surveys();
        this.holdings = new Holdings(environment, parts.members());
        this.sink = new Sink(environment, parts, active);
        this.roll = parts.roll();
        this.purge = new PurgeGuest(environment, holdings, parts.purges());
    }

    @Override
    public Links links() {
        return parsed.updateAndGet(
                known -> known.following(AgreedValues.of(environment.rings().state())));
    }

    @Override
    public Cancellable listen(Runnable listener) {
        return environment.rings().listen(state -> listener.run());
    }

    @Override
    public LinkNetwork.Session accept(String region) {
        return new Peer(region);
    }

    private final class Peer implements LinkNetwork.Session {
        private final String region;

        /** A ticket is this node's monotonic time plus this, so that no ticket of another connection is valid. */
        private final long ticketBase = environment.runtime().random().nextLong();

        private final Set<String> keyspaces = new HashSet<>();
        private Optional<RegionLink> greeted = Optional.empty();
        private long linkId;

        Peer(String region) {
            this.region = region;
        }

        @Override
        public void onRequest(RegionRequest request, Consumer<RegionReply> answer) {
            Consumer<RegionReply> reply = result -> answer.accept(result.withId(request.requestId()));
            Links links = links();
            Optional<Link> link = links.to(region);
            if (link.isEmpty() || link.get().isPaused()) {
                reply.accept(RegionReply.refused(
                        link.isEmpty() ? "the link was detached there" : LinkNetwork.pausedIn(links.name())));
            } else if (request.kind() == Kind.HELLO) {
                reply.accept(greet(links.name(), link.get(), request));
            } else if (link.get().id() != linkId
                    || !greeted.equals(Optional.of(link.get().settings()))) {
                reply.accept(RegionReply.refused("the link has changed there"));
            } else {
                dispatch(links, link.get(), request, reply);
            }
        }

        private RegionReply greet(String ownName, Link link, RegionRequest hello) {
            keyspaces.clear();
            greeted = Optional.empty();
            Optional<String> objection = Terms.objection(ownName, link, hello);
            if (objection.isPresent() || !environment.host().isInTouch()) {
                return RegionReply.refused(objection.orElse(
                        "the gateway " + environment.self() + " does not reach most members of its ring"));
            }
            List<Item> refusals = new ArrayList<>();
            for (Item offered : hello.items()) {
                Terms.objection(environment, ownName, link, hello, offered)
                        .or(() -> active.apply(region).flatMap(running -> running.strayCopy(Terms.text(offered.key()))))
                        .ifPresentOrElse(
                                why -> refusals.add(new Item(offered.key(), 0, Terms.bytes(why))),
                                () -> keyspaces.add(Terms.text(offered.key())));
            }
            greeted = Optional.of(link.settings());
            linkId = link.id();
            return new RegionReply(
                    0,
                    RegionReply.Status.DONE,
                    "",
                    Stream.of(
                                    Stream.of(
                                            environment.nanos() + ticketBase,
                                            RegionClocks.millis(environment),
                                            roll.idOf(link)),
                                    hello.items().stream().map(this::pastOf).flatMap(KeyspacePast::numbers),
                                    Stream.of((long) environment.featureLevel()))
                            .flatMap(Function.identity())
                            .toList(),
                    refusals);
        }

        private KeyspacePast pastOf(Item offered) {
            return Optional.of(Terms.text(offered.key()))
                    .filter(keyspaces::contains)
                    .flatMap(environment.host()::keyspace)
                    .map(keyspace -> KeyspacePast.of(
                            environment,
                            region,
                            keyspace,
                            active.apply(region)
                                    .filter(link -> link.hasMissedNoPurge(keyspace))
                                    .isPresent()))
                    .orElse(KeyspacePast.UNKNOWN);
        }

        private void dispatch(Links links, Link link, RegionRequest request, Consumer<RegionReply> reply) {
            Optional<LinkedKeyspace> shared =
                    environment.host().keyspace(request.subject()).filter(any -> keyspaces.contains(request.subject()));
            Optional<LinkedKeyspace> written = shared.filter(any -> link.receives(request.subject()));
            Runnable refuse = () -> reply.accept(RegionReply.refused("the link does not allow a " + request.kind()
                    + " request for keyspace '" + request.subject() + "'"));
            switch (request.kind()) {
                case OFFER ->
                    written.ifPresentOrElse(
                            keyspace -> holdings.lacking(
                                    keyspace, request.items(), false, wanted -> reply.accept(RegionReply.done(wanted))),
                            refuse);
                case SHIP -> written.ifPresentOrElse(keyspace -> ship(keyspace, request, reply), refuse);
                case SUMS ->
                    written.ifPresentOrElse(keyspace -> holdings.sums(keyspace, request.numbers(), reply), refuse);
                case TOMBSTONES, PURGE ->
                    shared.ifPresentOrElse(keyspace -> purge.tombstones(links, link, keyspace, request, reply), refuse);
                case HINTS -> purge.hints(request, reply);
                case LAG -> surveys.lag(link, request.subject(), reply);
                case HELLO, HASHES, STORE, PROGRESS, PRESENCE -> refuse.run();
            }
        }

        private void ship(LinkedKeyspace keyspace, RegionRequest request, Consumer<RegionReply> reply) {
            long issuedNanos = request.ticket() - ticketBase;
            long validNanos = TimeUnit.MILLISECONDS.toNanos(
                    Math.min(MOST_TICKET_MILLIS, environment.host().quietMillis() / QUIET_PARTS));
            long ageNanos = environment.nanos() - issuedNanos;
            if (ageNanos < 0 || ageNanos > validNanos) {
                reply.accept(RegionReply.refused("records took too long to arrive; check the link's bandwidth"));
            } else {
                sink.take(
                        region,
                        keyspace,
                        request,
                        issuedNanos + validNanos,
                        active.apply(region).map(ActiveLink::sentMillis).orElse(0L),
                        reply);
            }
        }
    }
}
