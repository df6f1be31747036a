package io.annulus.regions.link;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.ring.Token;
import io.annulus.regions.LinkNetwork;
import io.annulus.regions.local.LocalRing;
import io.annulus.regions.message.KeyspacePast;
import io.annulus.regions.message.RegionMessages;
import io.annulus.regions.message.Reply;
import io.annulus.regions.message.Reply.Welcome;
import io.annulus.regions.message.Request;
import io.annulus.regions.message.Utf8;
import io.annulus.spi.message.RegionReply;
import io.annulus.spi.message.RegionRequest;
import io.annulus.spi.metadata.Links.Link;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.support.loop.Backoff;
import io.annulus.support.loop.MachineState;
import io.annulus.support.peer.PendingRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** This node's connection to one gateway of another region. It greets once a second, and moves on to the next gateway after a failure. Owned by the event loop. */
public final class Channel {
    private static final long HELLO_MILLIS = 1_000;

    /** A gateway that is silent or refuses everything for so long is given up. */
    private static final int PATIENCE_MILLIS = 10_000;

    /** Patience grows after silence during a shipment, which may only be large for this link. */
    private static final Backoff SILENCE = new Backoff(PATIENCE_MILLIS, 80_000);

    /** With the time between ticks, this keeps a survey within its two seconds. */
    private static final long FRESH_ID_MILLIS = 1_800;

    private record IdWait(long sinceNanos, LongConsumer receiver) {}

    enum State implements MachineState<State> {
        /** There is no connection. */
        CLOSED,
        /** The first greeting on a connection has no reply yet. */
        CONNECTING,
        /** The gateway has accepted the last greeting. */
        UP,
        /** There is a connection, and the last gateway that replied has refused the link as a whole. */
        REFUSED,
        /** The connection was closed after a refusal, which is reported until a gateway accepts the link or fails. */
        TURNED_AWAY;

        @Override
        public boolean mayBecome(State next) {
            return switch (next) {
                case CLOSED -> true;
                case CONNECTING -> this == CLOSED;
                case UP, TURNED_AWAY -> isConnected();
                case REFUSED -> this != CLOSED;
            };
        }

        boolean isConnected() {
            return this != CLOSED && this != TURNED_AWAY;
        }
    }

    private final LocalRing local;
    private final LinkNetwork network;
    private final String ownName;
    private final PendingRequests<RegionReply> calls;
    private final int salt;

    /** Bounded by the callers of a survey within {@link #FRESH_ID_MILLIS}. */
    private final List<IdWait> idWaits = new ArrayList<>();

    private Link link;
    private List<Endpoint> gateways;
    private State state = State.CLOSED;
    private Optional<LinkNetwork.Connection> connection = Optional.empty();
    private Optional<Welcome> welcome = Optional.empty();
    private String problem = "connecting";
    private long clockOffsetMillis;
    private boolean isGreeting;
    private boolean reportedLowLevel;
    private int turn;
    private int shipping;
    private int silences;
    private long greetedNanos;
    private long heardNanos;
    private OptionalLong failingNanos = OptionalLong.empty();
    private long sentBytes;

    public Channel(LocalRing local, LinkNetwork network, String ownName, Link link) {
        this.local = local;
        this.network = network;
        this.ownName = ownName;
        this.link = link;
        this.calls = new PendingRequests<>(
                local,
                PendingRequests.Unsent.AT_ONCE,
                () -> local.runtime().random().nextLong() + 1);
        this.salt = local.runtime().random().nextInt(Integer.MAX_VALUE);
        this.gateways = shuffledGateways();
        this.greetedNanos = local.now() - TimeUnit.MILLISECONDS.toNanos(HELLO_MILLIS);
    }

    public Link link() {
        return link;
    }

    /** Takes new settings of the link. */
    public void follow(Link changed) {
        boolean reconnects =
                changed.isPaused() != link.isPaused() || !changed.settings().equals(link.settings());
        link = changed;
        if (reconnects) {
            gateways = shuffledGateways();
            close("connecting");
        }
    }

    public void tick() {
        if (state.isConnected() && local.millisSince(heardNanos) > SILENCE.millis(silences)) {
            silences = shipping > 0 ? silences + 1 : 0;
            close("gateway " + gateway() + " does not reply; check that node, the network and its bandwidth");
        } else if (failingNanos.isPresent()
                && local.millisSince(failingNanos.getAsLong()) > PATIENCE_MILLIS
                && gateways.size() > 1) {
            close(isRefused() ? State.TURNED_AWAY : State.CLOSED, isRefused() ? problem : "connecting");
        }
        endIdWaits(wait -> local.millisSince(wait.sinceNanos()) >= FRESH_ID_MILLIS, 0);
        if (!link.isPaused()
                && !isGreeting
                && (!idWaits.isEmpty() || local.millisSince(greetedNanos) >= HELLO_MILLIS)) {
            greet();
        }
    }

    public void close(String why) {
        close(State.CLOSED, why);
    }

    private void close(State next, String why) {
        state = state.to(next);
        connection.ifPresent(LinkNetwork.Connection::close);
        connection = Optional.empty();
        welcome = Optional.empty();
        failingNanos = OptionalLong.empty();
        problem = why;
        turn++;
        calls.answerAll(RegionReply.refused(why));
        endIdWaits(wait -> true, 0);
    }

    public boolean isUp() {
        return state == State.UP;
    }

    /** Whether the gateway is reachable, but refuses the link as a whole. */
    public boolean isRefused() {
        return state == State.REFUSED || state == State.TURNED_AWAY;
    }

    /** Why it is not up. */
    public String problem() {
        return link.isPaused() ? "the link is paused" : problem;
    }

    /** Take it before the records of a request are read. */
    public long ticket() {
        return welcome.map(Welcome::ticket).orElse(0L);
    }

    /** The id of the other region's side of the link; 0 while it is not up. */
    public long remoteId() {
        return welcome.map(Welcome::linkId).orElse(0L);
    }

    /** Gives the {@link #remoteId} from a greeting that is sent after a moment, or 0 if there is no reply in time. */
    public void freshRemoteId(long sinceNanos, LongConsumer receiver) {
        if (!isUp()) {
            receiver.accept(0);
            return;
        }
        idWaits.add(new IdWait(sinceNanos, receiver));
        if (!isGreeting) {
            greet();
        }
    }

    private void endIdWaits(Predicate<IdWait> isOver, long id) {
        List<IdWait> over = idWaits.stream().filter(isOver).toList();
        idWaits.removeAll(over);
        over.forEach(wait -> wait.receiver().accept(id));
    }

    /** The {@linkplain FirstReports#versionOf version} of the other region's link; 0 while it is not up. */
    public long remoteVersion() {
        return welcome.map(Welcome::linkVersion).orElse(0L);
    }

    /** The wall time up to which the other region has purged a keyspace; 0 if it has not, or while it is not up. */
    public long purgedMillis(String keyspace) {
        return pastOf(keyspace).map(KeyspacePast::purgedMillis).orElse(0L);
    }

    /** Empty while the link is not up, or the other region does not share the keyspace. */
    public Optional<KeyspacePast> pastOf(String keyspace) {
        return welcome.filter(known -> !known.refusals().containsKey(keyspace))
                .map(known -> known.pasts().get(keyspace));
    }

    /** Whether the link waits because the other region has reported a feature level below 4. */
    public boolean isBelowFourthLevel() {
        return isRefused() && reportedLowLevel;
    }

    /** Whether the link is up, and the other region cannot read ranked records. */
    public boolean refusesRanks() {
        return welcome.filter(known -> known.featureLevel() < FeatureLevel.FIFTH)
                .isPresent();
    }

    /** Whether the link is up, and all nodes of the other region can read ranked records. */
    public boolean takesRanks() {
        return isUp() && !refusesRanks();
    }

    public long sentBytes() {
        return sentBytes;
    }

    /** Why a keyspace is not sent although the link is up. */
    public Optional<String> refusal(String name) {
        Optional<LinkedKeyspace> keyspace = local.keyspace(name);
        return welcome.flatMap(known -> {
            if (keyspace.isEmpty() || !known.pasts().containsKey(name)) {
                return Optional.of(local.self() + " does not serve it; run kv:doctor there");
            }
            return clockRefusal(name)
                    .or(() -> Optional.ofNullable(known.refusals().get(name)));
        });
    }

    /** Why the clocks keep a keyspace from being sent. */
    public Optional<String> clockRefusal(String name) {
        return local.keyspace(name)
                .map(LinkedKeyspace::settings)
                .filter(settings -> settings.mode() == KeyspaceMode.LAST_WRITE_WINS)
                .filter(any -> isUp())
                .flatMap(any -> RegionClocks.objection(clockOffsetMillis));
    }

    /** Sends a request. The receiver gets a refusal, perhaps at once, if the link is not up or fails. */
    public void ask(Request request, Consumer<Reply> receiver) {
        if (isUp()
                && request instanceof Request.Ship ship
                && FirstReports.isAwaited(local.agreed(), link.region(), ship.keyspace())) {
            receiver.accept(new Reply.Refused("region " + ownName + " is recording the new link of keyspace '"
                    + ship.keyspace() + "'; if that lasts, run kv:doctor on " + local.self()));
        } else if (isUp()) {
            int shipments = request instanceof Request.Ship ? 1 : 0;
            shipping += shipments;
            send(request, reply -> {
                shipping -= shipments;
                if (shipments > 0 && reply instanceof Reply.Done) {
                    silences = 0;
                }
                if (request instanceof Request.Ship || request instanceof Request.Offer) {
                    note(reply);
                }
                receiver.accept(reply);
            });
        } else {
            receiver.accept(new Reply.Refused(problem()));
        }
    }

    private void note(Reply reply) {
        failingNanos = reply instanceof Reply.Refused && state.isConnected()
                ? OptionalLong.of(failingNanos.orElse(local.now()))
                : OptionalLong.empty();
    }

    private Endpoint gateway() {
        return gateways.get(Math.floorMod(turn, gateways.size()));
    }

    /** Each node has an order of its own. In that of the list, the users of a lost zone would try all its gateways and then meet at the next one. */
    private List<Endpoint> shuffledGateways() {
        Map<Token, Endpoint> byHash = new TreeMap<>();
        link.settings().gateways().forEach(gateway -> byHash.put(Token.of(Utf8.bytes(salt + " " + gateway)), gateway));
        return List.copyOf(byHash.values());
    }

    private void send(Request request, Consumer<Reply> receiver) {
        RegionRequest wire = RegionMessages.encode(request);
        Endpoint gateway = gateway();
        calls.ask(
                this,
                2L * SILENCE.millis(silences),
                id -> {
                    connection.orElseThrow().send(wire.withId(id));
                    return true;
                },
                reply -> receiver.accept(RegionMessages.decode(wire, reply)),
                miss -> receiver.accept(new Reply.Refused("gateway " + gateway + " does not reply")));
    }

    private void greet() {
        greetedNanos = local.now();
        if (!state.isConnected()) {
            state = state.to(isRefused() ? State.REFUSED : State.CONNECTING);
            heardNanos = greetedNanos;
            connection = Optional.of(network.open(ownName, link.region(), gateway(), new Client()));
        }
        long sentMillis = RegionClocks.millis(local.runtime().clock());
        isGreeting = true;
        send(new Terms(local).hello(link), reply -> {
            isGreeting = false;
            if (state.isConnected()) {
                onGreeted(sentMillis, reply);
                endIdWaits(wait -> greetedNanos - wait.sinceNanos() >= 0, remoteId());
            }
        });
    }

    private void onGreeted(long sentMillis, Reply received) {
        reportedLowLevel = received instanceof Welcome low && low.featureLevel() < FeatureLevel.FOURTH;
        Reply reply = reportedLowLevel ? Reply.Refused.belowFourthLevel(link.region()) : received;
        if (isRefused() || reply instanceof Reply.Refused) {
            note(reply);
        }
        if (!(reply instanceof Welcome accepted)) {
            state = state.to(State.REFUSED);
            welcome = Optional.empty();
            problem = reply.why();
            return;
        }
        state = state.to(State.UP);
        welcome = Optional.of(accepted);
        clockOffsetMillis = RegionClocks.offsetMillis(local.runtime().clock(), sentMillis, accepted.wallMillis());
    }

    private final class Client implements LinkNetwork.Client {
        @Override
        public void onReply(RegionReply reply) {
            heardNanos = local.now();
            calls.answer(Channel.this, reply.requestId(), reply);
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
            close(State.TURNED_AWAY, why);
        }
    }
}
