package io.annulus.membership;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.spi.membership.Membership;
import io.annulus.spi.membership.MembershipListener;
import io.annulus.spi.membership.Presence;
import io.annulus.spi.message.Gossip;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.Verb;
import io.annulus.spi.ring.RingFollower;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.runtime.Sender;
import io.annulus.spi.storage.StoreIdentity;
import io.annulus.spi.text.EscapedLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Membership by gossip: runs the protocol's rounds, and shows others what it knows. Created, used and closed on the event loop;
 * only {@link #self}, {@link #members} and {@link #problems} are for any thread. Listeners are called in turns of their own.
 */
public final class GossipMembership implements Membership, Presence, RingFollower, AutoCloseable {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(GossipMembership.class));
    private static final Comparator<MemberView> BY_NAME =
            Comparator.comparing(view -> view.member().node());
    private static final long SILENCE_SHOWN_NANOS = 1_000_000_000;

    private final GossipConfig config;
    private final NodeRuntime runtime;
    private final SeedList seeds;
    private final GossipProtocol protocol;
    private final List<MembershipListener> listeners = new ArrayList<>();
    private final ClockWatch clocks;
    private final TimePoll timePoll;
    private final Cancellable listening;
    private Cancellable timer = () -> {};
    /** Present while the node is withdrawn. The protocol is then paused. */
    private Optional<Farewell> farewell = Optional.empty();

    private Set<Endpoint> distrusted = Set.of();
    private long nextRoundNanos;
    private boolean changed;
    private long publishedVersion;
    private long publishedNanos;
    private boolean publishedSilence;
    private boolean closed;

    /** Written by the loop, read by any thread. */
    private volatile Member selfSnapshot;
    /** Written by the loop, read by any thread. */
    private volatile List<MemberView> snapshot = List.of();
    /** Written by the loop, read by any thread; by what is wrong. */
    private volatile Map<String, String> problems = Map.of();

    /** Starts to gossip, at the loop's next turn; call it on the loop. */
    public GossipMembership(
            GossipConfig config,
            NodeSettings settings,
            StoreIdentity identity,
            NodeRuntime runtime,
            Messenger messenger) {
        this.config = config;
        this.runtime = runtime;
        Member first = new Member(
                identity.node(),
                messenger.local(),
                identity.storeId(),
                settings.rack(),
                settings.weight(),
                identity.generation(),
                0,
                0,
                0,
                0);
        Reports reports = new Reports();
        ClockSamples samples = new ClockSamples(runtime.time(), identity.node());
        timePoll = new TimePoll(runtime, messenger, identity.node(), samples, this::member, this::isBarred);
        seeds = new SeedList(messenger.local(), settings.founders(), runtime.names());
        protocol = new GossipProtocol(config, runtime, messenger, first, seeds, reports);
        publish();
        clocks = new ClockWatch(
                runtime, messenger, this::members, samples, timePoll, found -> reports.onProblem("clock", found));
        listening = messenger.listen(Set.of(Verb.GOSSIP), this::onMessage);
        scheduleRound(0);
    }

    @Override
    public Member self() {
        return selfSnapshot;
    }

    @Override
    public Map<String, String> sharedSettings() {
        return config.texts();
    }

    @Override
    public List<MemberView> members() {
        return snapshot;
    }

    @Override
    public List<String> problems() {
        return List.copyOf(problems.values());
    }

    @Override
    public boolean isCurrent() {
        return !protocol.health().isBehind() && lateNanos() <= config.pauseLimitNanos();
    }

    @Override
    public Optional<MemberView> member(NodeId node) {
        return isSelf(node)
                ? Optional.of(selfView())
                : protocol.peers().find(node).map(peer -> peer.view(now()));
    }

    @Override
    public MemberStatus statusOf(NodeId node) {
        return isSelf(node) ? MemberStatus.UP : protocol.peers().statusOf(node);
    }

    @Override
    public List<Member> neighbours() {
        return farewell.isPresent() ? List.of() : protocol.neighbours();
    }

    @Override
    public void announceRing(long epoch, long hash) {
        announce(self -> self.announceRing(epoch, hash));
    }

    @Override
    public void noteSoleMember(boolean isSole) {
        clocks.noteSoleMember(isSole);
    }

    @Override
    public void follow(Ring ring) {
        if (!closed) {
            timePoll.onRing(ring);
            protocol.peers().follow(ring);
            seeds.alsoSeek(() -> Stream.concat(ring.members().stream(), ring.targetMembers().stream())
                    .filter(owner -> statusOf(owner.node()) == MemberStatus.DOWN)
                    .map(RingMember::endpoint)
                    .filter(address -> !isBarred(address))
                    .toList());
        }
    }

    @Override
    public List<Endpoint> listInstances() {
        return seeds.listInstances();
    }

    @Override
    public List<Endpoint> listKnownInstances() {
        return seeds.listKnownInstances();
    }

    @Override
    public void distrust(Set<Endpoint> addresses) {
        distrusted = addresses;
    }

    @Override
    public boolean isBarred(Endpoint address) {
        return distrusted.contains(address)
                && !address.equals(self().endpoint())
                && protocol.peers().at(address).isEmpty();
    }

    @Override
    public void announceStoreId(long storeId) {
        announce(self -> self.announceStoreId(storeId));
    }

    @Override
    public void announceMaintenance(long until) {
        announce(self -> self.announceMaintenance(until));
    }

    private void announce(Consumer<SelfState> change) {
        protocol.changeSelf(change);
        publish();
    }

    @Override
    public Cancellable listen(MembershipListener listener) {
        // Of its own, so that one listener added twice is taken out once a cancel.
        MembershipListener added = listener::onChange;
        listeners.add(added);
        return () -> listeners.remove(added);
    }

    @Override
    public Optional<Presence> presence() {
        return Optional.of(this);
    }

    @Override
    public void withdraw() {
        if (!closed && farewell.isEmpty()) {
            timer.cancel();
            farewell = Optional.of(protocol.sayFarewell());
        }
    }

    @Override
    public boolean isWithdrawalConfirmed() {
        return farewell.filter(Farewell::isConfirmed).isPresent();
    }

    @Override
    public void reappear() {
        if (!closed && farewell.isPresent()) {
            farewell.get().close();
            farewell = Optional.empty();
            protocol.resume();
            round(lateNanos());
        }
    }

    /** Tells others that this node goes, so that they believe it down at once, and closes. On the loop. */
    public void leave() {
        withdraw();
        close();
    }

    /** Sends nothing more and forgets its listeners; a second call does nothing. On the loop. */
    @Override
    public void close() {
        closed = true;
        protocol.close();
        timer.cancel();
        farewell.ifPresent(Farewell::close);
        clocks.close();
        listening.cancel();
        listeners.clear();
    }

    private void scheduleRound(long delayNanos) {
        nextRoundNanos = now() + delayNanos;
        timer = runtime.loop().schedule(delayNanos, this::round);
    }

    private void round() {
        long late = lateNanos();
        if (late > config.pauseLimitNanos()) {
            LOG.warn("This node was paused for {} ms and is refreshing its view of the cluster.", late / 1_000_000);
        }
        round(late);
    }

    private void round(long late) {
        // Before anything that may fail: a node without rounds would look dead for ever.
        scheduleRound(jittered(config.intervalNanos()));
        protocol.round(late > config.pauseLimitNanos() ? late / config.intervalNanos() : 0);
        if (isStale()) {
            publish();
        }
    }

    /** Whether others would see something else; how long the silent are silent is shown by the second. */
    private boolean isStale() {
        return selfSnapshot != protocol.self()
                || publishedVersion != protocol.peers().version()
                || publishedSilence && now() - publishedNanos >= SILENCE_SHOWN_NANOS;
    }

    /** How much later than it should the next round comes. */
    private long lateNanos() {
        return now() - nextRoundNanos;
    }

    /** A tenth more or less, which keeps the nodes out of step. */
    private long jittered(long nanos) {
        int micros = (int) (nanos / 5_000);
        return nanos - nanos / 10 + runtime.random().nextInt(micros) * 1_000L;
    }

    private void onMessage(Sender from, Message message) {
        if (farewell.isPresent()) {
            farewell.get().onMessage(from, (Gossip) message);
            return;
        }
        protocol.onMessage(from, (Gossip) message);
        if (changed) {
            publish();
        }
    }

    /** Takes what the protocol finds. */
    private final class Reports implements GossipProtocol.Reports {

        @Override
        public void onChange(MemberView view) {
            changed = true;
            LOG.info(
                    "Member {} at {} is {} (silent for {} ms, generation {}).",
                    view.member().node(),
                    view.member().endpoint(),
                    view.status(),
                    view.silentMillis(),
                    view.member().generation());
            if (view.status() == MemberStatus.UP) {
                timePoll.onUp(view.member());
            }
            for (MembershipListener listener : listeners) {
                runtime.loop().execute(() -> {
                    if (!closed && listeners.contains(listener)) {
                        listener.onChange(view);
                    }
                });
            }
        }

        /** Logs what is new. */
        @Override
        public void onProblem(String kind, Optional<String> problem) {
            String before = problems.get(kind);
            String now = problem.orElse(null);
            if (now == null ? before == null : now.equals(before)) {
                return;
            }
            Map<String, String> all = new TreeMap<>(problems);
            if (now == null) {
                all.remove(kind);
                LOG.info("Membership problem resolved: {}", before);
            } else {
                all.put(kind, now);
                if (before == null || !withoutTimes(now).equals(withoutTimes(before))) {
                    LOG.error("Membership problem: {}", now);
                }
            }
            problems = Collections.unmodifiableMap(all);
        }

        /** How far a clock is off changes by a millisecond all the time, and is no news. */
        private static String withoutTimes(String problem) {
            return problem.replaceAll("\\d+ ms", "");
        }
    }

    private void publish() {
        changed = false;
        selfSnapshot = protocol.self();
        publishedVersion = protocol.peers().version();
        publishedNanos = now();
        List<MemberView> all = protocol.peers().views(publishedNanos);
        publishedSilence = !protocol.peers().notUp().isEmpty();
        all.add(-1 - Collections.binarySearch(all, selfView(), BY_NAME), selfView());
        snapshot = Collections.unmodifiableList(all);
    }

    private MemberView selfView() {
        return new MemberView(protocol.self(), MemberStatus.UP, 0);
    }

    private boolean isSelf(NodeId node) {
        return protocol.self().node().equals(node);
    }

    private long now() {
        return runtime.time().nanos();
    }
}
