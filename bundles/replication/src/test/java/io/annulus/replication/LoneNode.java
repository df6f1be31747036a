package io.annulus.replication;

import static io.annulus.replication.Cluster.FORMAT;
import static io.annulus.simulator.fake.Proxies.proxy;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.ring.Token;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.simulator.DiskSettings;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.simulator.fake.TestClock;
import io.annulus.simulator.fake.TestMembership;
import io.annulus.simulator.fake.TestRing;
import io.annulus.simulator.fake.TestRings;
import io.annulus.spi.directory.DirectoryCheck;
import io.annulus.spi.health.ProblemBoard;
import io.annulus.spi.message.Message;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.runtime.NodeRuntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** One real node, number 0, among {@link ScriptedPeers}. Its disk and network take no time, so tests can assert exact times. */
final class LoneNode {
    static final KeyspaceSettings LINEARIZABLE = KeyspaceSettings.ofLinearizable("ks", 3);
    static final KeyspaceSettings CAUSAL = Cluster.settings(KeyspaceMode.CAUSAL);
    static final long START = SimulatedWorld.START_WALL_MILLIS;

    final SimulatedWorld world = new SimulatedWorld(1);
    final SimulatedNode self;
    final List<RingMember> members;
    final ScriptedPeers peers;
    final TestMembership membership;
    TestRings rings;
    TestClock clock;
    Replication replication;
    RequestPath path;

    /** What the next start uses. */
    DirectoryCheck check = DirectoryCheck.NONE;

    private TestRing ring;

    LoneNode(int size, KeyspaceSettings settings, TombstoneConfig tombstones) {
        List<SimulatedNode> nodes = world.addNodes(size);
        List<NodeSettings> all = nodes.stream().map(SimulatedNode::settings).toList();
        self = nodes.get(0);
        members = all.stream()
                .map(node -> new RingMember(node.node(), node.endpoint(), 1, node.rack(), node.weight()))
                .toList();
        peers = new ScriptedPeers(nodes);
        membership = new TestMembership(id(0), all);
        ring = new TestRing(1, members).atLevel(FeatureLevel.FOURTH);
        syncIn(0);
        self.program(any -> start(settings, Cluster.CONFIG.with(tombstones)));
        run(0);
        ring(first -> first.agreeing(get(rings.founding)));
    }

    private void start(KeyspaceSettings settings, ReplicationConfig config) {
        rings = new TestRings(ring, asked -> {});
        rings.check = check;
        clock = new TestClock(self.clock()::next) {
            @Override
            public long millis() {
                return self.clock().millis();
            }

            @Override
            public boolean observe(long timestamp) {
                return self.clock().observe(timestamp);
            }
        };
        ProblemBoard problems = new ProblemBoard();
        NodeRuntime runtime = proxy(NodeRuntime.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "clock" -> clock;
            case "problems" -> problems;
            default -> method.invoke(self, arguments);
        });
        replication = new Replication(new Environment(
                runtime, peers, membership, rings, self.storage(), FORMAT, new TestDots(1, clock::next), config));
        replication.start();
        Host.open(replication, Host.definition(settings, "", ""));
        path = replication.path;
    }

    NodeId id(int node) {
        return members.get(node).node();
    }

    KeyspaceState keyspace() {
        return path.node.keyspaces().find("ks").orElseThrow();
    }

    void run(long millis) {
        world.runFor(Duration.ofMillis(millis));
    }

    /** Runs a task on the event loop, and everything that follows from it at once. */
    void on(Runnable task) {
        self.run(task);
        run(0);
    }

    /** The results that a task reports, now and later. */
    <T> List<T> results(Consumer<Consumer<T>> task) {
        List<T> results = new ArrayList<>();
        on(() -> task.accept(results::add));
        return results;
    }

    <T> T get(Supplier<T> value) {
        return this.<T>results(receiver -> receiver.accept(value.get())).get(0);
    }

    void receive(int from, Message message) {
        on(() -> peers.deliver(from, message, 0));
    }

    void ring(UnaryOperator<TestRing> change) {
        ring = change.apply(ring);
        on(() -> rings.use(ring));
    }

    void stand(Standing standing) {
        on(() -> rings.stand(standing));
    }

    void believe(MemberStatus status, int... nodes) {
        IntStream.of(nodes).forEach(node -> membership.believe(id(node), status));
    }

    void syncIn(long millis) {
        self.disk().set(new DiskSettings(millis * 1_000_000, millis * 1_000_000, 0, 65_536));
    }

    void suspend(long millis) {
        self.pause(Duration.ofMillis(millis));
        run(millis);
    }

    void restartAfter(long millis) {
        self.crash();
        run(millis);
        self.restart();
        run(0);
    }

    void store(byte[] key, byte[] record) {
        self.disk().overwrite("ks", Token.of(key), key, record);
    }

    /** Empty if the key has no record. */
    byte[] stored(byte[] key) {
        return self.disk().synced("ks", Token.of(key), key);
    }

    List<String> problems(String kind) {
        return get(() -> path.node.runtime().problems().current()).stream()
                .filter(problem -> problem.kind().equals(kind))
                .map(Problem::message)
                .toList();
    }
}
