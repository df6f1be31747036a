package io.annulus.regions;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.region.RegionLink;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.Links.Link;
import io.annulus.spi.region.RegionReply;
import io.annulus.spi.region.RegionRequest;
import io.annulus.spi.region.RegionRequest.Kind;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** This node's connection to one gateway of another region. It greets once a second, and moves on to the next gateway after a failure. Owned by the event loop. */
final class Channel {
    private static final long HELLO_MILLIS = 1_000;
    private static final long MOST_PATIENCE_MILLIS = 80_000;

    /** A gateway that is silent or refuses everything for so long is given up. */
    private static final long PATIENCE_MILLIS = 10_000;

    private static final int HELLO_NUMBERS = 3;

    /**
     * What a gateway has replied to a greeting.
     *
     * @param offered the keyspaces of the greeting, each with its past in the other region
     */
    private record Welcome(
            long ticket,
            long linkId,
            long clockOffsetMillis,
            Map<String, KeyspacePast> offered,
            Map<String, String> refusals,
            boolean isSecondRelease) {}

    private final RegionsEnvironment environment;
    private final String ownName;
    private final Calls calls;
    private Link link;
    private Optional<LinkNetwork.Connection> connection = Optional.empty();
    private Optional<Welcome> welcome = Optional.empty();
    private String problem = "connecting";
    private boolean isRefused;
    private boolean isGreeting;
    private int turn;
    private int shipping;

    /** It doubles after silence during a shipment, which may only be large for this link. */
    private long silenceMillis = PATIENCE_MILLIS;

    private long greetedNanos;
    private long heardNanos;
    private OptionalLong failingNanos = OptionalLong.empty();
    private long sentBytes;

    Channel(RegionsEnvironment environment, String ownName, Link link) {
        this.environment = environment;
        this.ownName = ownName;
        this.link = link;
        this.calls = new Calls(environment);
        this.turn = environment.runtime().random().nextInt(RegionLink.MOST_GATEWAYS);
        this.greetedNanos = environment.nanos() - TimeUnit.MILLISECONDS.toNanos(HELLO_MILLIS);
    }

    Link link() {
        return link;
    }

    /** Takes new settings of the link. */
    void follow(Link changed) {
        boolean reconnects =
                changed.isPaused() != link.isPaused() || !changed.settings().equals(link.settings());
        link = changed;
        if (reconnects) {
            close("connecting");
        }
    }

    void tick() {
        if (connection.isPresent() && environment.millisSince(heardNanos) > silenceMillis) {
            silenceMillis = shipping > 0 ? Math.min(MOST_PATIENCE_MILLIS, 2 * silenceMillis) : PATIENCE_MILLIS;
            close("gateway " + gateway() + " does not reply; check that node, the network and its bandwidth");
        } else if (failingNanos.isPresent()
                && environment.millisSince(failingNanos.getAsLong()) > PATIENCE_MILLIS
                && link.settings().gateways().size() > 1) {
            boolean wasRefused = isRefused;
            close(wasRefused ? problem : "connecting");
            isRefused = wasRefused;
        }
        if (!link.isPaused() && !isGreeting && environment.millisSince(greetedNanos) >= HELLO_MILLIS) {
            greet();
        }
    }

    void close(String why) {
        connection.ifPresent(LinkNetwork.Connection::close);
        connection = Optional.empty();
        welcome = Optional.empty();
        failingNanos = OptionalLong.empty();
        isRefused = false;
        problem = why;
        turn++;
        calls.failAll(why);
    }

    boolean isUp() {
        return welcome.isPresent();
    }

    /** Whether the gateway is reachable, but refuses the link as a whole. */
    boolean isRefused() {
        return isRefused;
    }

    /** Why it is not up. */
    String problem() {
        return link.isPaused() ? "the link is paused" : problem;
    }

    /** Take it before the records of a request are read. */
    long ticket() {
        return welcome.map(Welcome::ticket).orElse(0L);
    }

    /** The id of the other region's side of the link; 0 while it is not up. */
    long remoteId() {
        return welcome.map(Welcome::linkId).orElse(0L);
    }

    /** The wall time up to which the other region has purged a keyspace; 0 if it has not, or does not say. */
    long purgedMillis(String keyspace) {
        return pastOf(keyspace).map(KeyspacePast::purgedMillis).orElse(0L);
    }

    /** Empty while the link is not up, or the other region does not share the keyspace. */
    Optional<KeyspacePast> pastOf(String keyspace) {
        return welcome.filter(known -> !known.refusals().containsKey(keyspace))
                .map(known -> known.offered().get(keyspace));
    }

    /** Whether the gateway said nothing about the past of its keyspaces. */
    boolean isToSecondRelease() {
        return welcome.filter(Welcome::isSecondRelease).isPresent();
    }

    long sentBytes() {
        return sentBytes;
    }

    /** Why a keyspace is not sent although the link is up. */
    Optional<String> refusal(String name) {
        Optional<LinkedKeyspace> keyspace = environment.host().keyspace(name);
        return welcome.flatMap(known -> {
            if (keyspace.isEmpty() || !known.offered().containsKey(name)) {
                return Optional.of(environment.self() + " does not serve it; configure it on every node");
            }
            return clockRefusal(name)
                    .or(() -> Optional.ofNullable(known.refusals().get(name)));
        });
    }

    /** Why the clocks keep a keyspace from being sent. */
    Optional<String> clockRefusal(String name) {
        return environment
                .host()
                .keyspace(name)
                .map(LinkedKeyspace::settings)
                .filter(settings -> settings.mode() == KeyspaceMode.LAST_WRITE_WINS && !settings.linearizable())
                .flatMap(any -> welcome)
                .flatMap(known -> RegionClocks.objection(known.clockOffsetMillis()));
    }

    /** Sends a request. The receiver gets a refusal, perhaps at once, if the link is not up or fails. */
    void ask(RegionRequest request, Consumer<RegionReply> receiver) {
        if (isUp()) {
            int shipments = request.kind() == Kind.SHIP ? 1 : 0;
            shipping += shipments;
            send(request, reply -> {
                shipping -= shipments;
                if (shipments > 0 && reply.isDone()) {
                    silenceMillis = PATIENCE_MILLIS;
                }
                if (request.kind() == Kind.SHIP || request.kind() == Kind.OFFER) {
                    note(reply);
                }
                receiver.accept(reply);
            });
        } else {
            receiver.accept(RegionReply.refused(problem()));
        }
    }

    private void note(RegionReply reply) {
        failingNanos = reply.isDone() || reply.holdsBack() || connection.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(failingNanos.orElse(environment.nanos()));
    }

    private Endpoint gateway() {
        return link.settings()
                .gateways()
                .get(Math.floorMod(turn, link.settings().gateways().size()));
    }

    private void send(RegionRequest request, Consumer<RegionReply> receiver) {
        connection.orElseThrow().send(calls.begin(request, "gateway " + gateway(), 2 * silenceMillis, receiver));
    }

    private void greet() {
        greetedNanos = environment.nanos();
        if (connection.isEmpty()) {
            heardNanos = greetedNanos;
            connection = Optional.of(environment.network().open(ownName, link.region(), gateway(), new Client()));
        }
        long sentMillis = RegionClocks.millis(environment);
        RegionRequest hello = Terms.hello(environment, link);
        isGreeting = true;
        send(hello, reply -> {
            isGreeting = false;
            if (connection.isPresent()) {
                onWelcome(hello, sentMillis, reply);
            }
        });
    }

    private void onWelcome(RegionRequest hello, long sentMillis, RegionReply reply) {
        if (isRefused || !reply.isDone()) {
            note(reply);
        }
        isRefused = !reply.isDone() || reply.numbers().size() < HELLO_NUMBERS;
        if (isRefused) {
            welcome = Optional.empty();
            problem = reply.note();
            return;
        }
        long theirMillis = reply.numbers().get(1);
        Map<String, String> refusals = new HashMap<>();
        reply.items().forEach(item -> refusals.put(Terms.text(item.key()), Terms.text(item.record())));
        Map<String, KeyspacePast> offered = new HashMap<>();
        Iterator<Long> pasts = reply.numbers().listIterator(HELLO_NUMBERS);
        hello.items().forEach(item -> offered.put(Terms.text(item.key()), KeyspacePast.read(pasts)));
        boolean isSecondRelease = !pasts.hasNext();
        if (isSecondRelease || pasts.next() < FeatureLevel.THIRD) {
            UncheckedRestore.objection(environment, link.region())
                    .ifPresent(why -> offered.keySet().forEach(name -> refusals.putIfAbsent(name, why)));
        }
        welcome = Optional.of(new Welcome(
                reply.numbers().get(0),
                reply.numbers().get(2),
                RegionClocks.offsetMillis(environment, sentMillis, theirMillis),
                offered,
                refusals,
                isSecondRelease));
    }

    private final class Client implements LinkNetwork.Client {
        @Override
        public void onReply(RegionReply reply) {
            heardNanos = environment.nanos();
            calls.answer(reply);
        }

        @Override
        public void onSent(long bytes) {
            sentBytes += bytes;
        }

        @Override
        public void onClosed(String why) {
            close("gateway " + gateway() + ": " + why);
        }

        @Override
        public void onPaused(String why) {
            close(why);
            isRefused = true;
        }
    }
}
