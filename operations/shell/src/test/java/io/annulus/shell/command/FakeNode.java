package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.api.Client;
import io.annulus.api.ClientFigures;
import io.annulus.api.ClientLimits;
import io.annulus.api.DrainStatus;
import io.annulus.api.HintStatus;
import io.annulus.api.HotKey;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Latencies;
import io.annulus.api.LoadStatus;
import io.annulus.api.NodeOpinion;
import io.annulus.api.NodeReport;
import io.annulus.api.NodeStatus;
import io.annulus.api.Operation;
import io.annulus.api.OperationFigures;
import io.annulus.api.Reach;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.ReplicaHolding;
import io.annulus.api.TombstoneStatus;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.MapLosses;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.storage.StorageStatus;
import io.annulus.shell.CommandException;
import io.annulus.shell.Console;
import io.annulus.shell.FakeProblems;
import io.annulus.shell.Installation;
import io.annulus.shell.Keyspaces;
import io.annulus.shell.Node;
import io.annulus.shell.doctor.FakeHost;
import io.annulus.shell.doctor.Host;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.simulator.fake.ForwardingRuntime;
import io.annulus.simulator.fake.Layout;
import io.annulus.simulator.fake.TestRing;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.JvmAccess;
import io.annulus.spi.runtime.Network;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** A node of two members and four arcs, with one keyspace; a third node has been heard of and owns nothing. */
final class FakeNode implements Annulus {

    private static final HintStatus KEPT = new HintStatus(5, 2048, 61_000);

    static final RingMember FIRST = new RingMember(new NodeId("n1"), Endpoint.parse("127.0.0.1:7800"), 11, "rack1", 1);
    static final RingMember SECOND = new RingMember(new NodeId("n2"), Endpoint.parse("127.0.0.2:7800"), 12, "rack2", 3);

    static final RingMember THIRD = new RingMember(new NodeId("n3"), Endpoint.parse("127.0.0.3:7800"), 13, "rack3", 1);

    private static final NodeSettings SETTINGS =
            new NodeSettings(FIRST.node(), FIRST.endpoint(), "rack1", 1, List.of(), Path.of("/data"));

    final FakeKeyspace keyspace;
    final FakeTopology topology = new FakeTopology();
    final Map<NodeId, MemberStatus> beliefs = new TreeMap<>(
            Map.of(FIRST.node(), MemberStatus.UP, SECOND.node(), MemberStatus.DOWN, THIRD.node(), MemberStatus.UP));
    final Map<NodeId, NodeOpinion> opinions = new TreeMap<>();
    Set<NodeId> owing = Set.of();
    Optional<Movement> movement = Optional.empty();
    long secondStore = SECOND.storeId();
    long clientSinceMillis;
    int drainMillis;
    final Map<NodeId, Long> maintenance = new TreeMap<>();
    DrainStatus drained = new DrainStatus(DrainStatus.Phase.HINTS, 0, 5, "");
    DrainStatus drainsTo = DrainStatus.NONE;
    int columns;
    boolean isInterrupted;
    int looks;
    Runnable onPause = () -> {};
    long uptimeMillis = 11_520_000;
    long reads = 3;
    final FakeStorage storage = new FakeStorage();
    final FakeKeys keys = new FakeKeys();
    final FakeSettings settings = new FakeSettings();
    final FakeRepairs repairs = new FakeRepairs();
    Network network;
    boolean hasRing = true;
    AgreedValues agreed = AgreedValues.NONE;

    FakeNode(FakeKeyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** The node as commands find it. */
    Node node() {
        return new Found();
    }

    private final class Found implements Node {

        @Override
        public Annulus annulus() {
            return FakeNode.this;
        }

        @Override
        public Keyspace keyspace(String name) throws CommandException {
            return FakeNode.this.keyspace(name).orElseThrow(() -> Keyspaces.unknown(name, FakeNode.this));
        }

        @Override
        public <T> T await(Class<T> service) {
            return Stream.of(topology, keys, new FakeNetwork(), storage, repairs)
                    .filter(service::isInstance)
                    .map(service::cast)
                    .findFirst()
                    .orElseThrow();
        }

        @Override
        public <T> Optional<T> now(Class<T> service) {
            JvmAccess access = () -> "open";
            return Stream.of(
                            FakeNode.this,
                            keys,
                            storage,
                            access,
                            network,
                            new ForwardingRuntime(
                                    new SimulatedWorld(1).addNodes(1).get(0)) {
                                @Override
                                public EventLoop loop() {
                                    return storage.loop();
                                }
                            },
                            SETTINGS,
                            settings,
                            new FakeWatch())
                    .filter(service::isInstance)
                    .map(service::cast)
                    .findFirst();
        }

        @Override
        public Host host() {
            return new FakeHost();
        }

        @Override
        public Installation installation() {
            return new Installation(
                    Map.of("io.annulus.api", "1.2.3", "io.annulus.shell", "1.2.3"),
                    "Karaf 4.4.10 and Java 17",
                    uptimeMillis,
                    1 << 20,
                    1 << 30);
        }

        @Override
        public Console console() {
            return FakeNode.this.console();
        }

        @Override
        public EventLoop loop() {
            return storage.loop();
        }
    }

    private Console console() {
        return new Console() {
            @Override
            public int columns() {
                return columns;
            }

            @Override
            public void pause(long millis) throws InterruptedException {
                uptimeMillis += millis;
                onPause.run();
                if (isInterrupted || --looks == 0) {
                    throw new InterruptedException();
                }
            }
        };
    }

    @Override
    public CompletionStage<List<HotKey>> hotKeys(int sampleMillis) {
        return CompletableFuture.completedFuture(List.of(new HotKey("default", new byte[] {'a'}, 7, sampleMillis)));
    }

    @Override
    public NodeStatus status() {
        return new NodeStatus(
                member(FIRST),
                ring(),
                new StorageStatus(StorageStatus.State.OPEN, "", 2048, 10, 3),
                1,
                2,
                KEPT,
                new LoadStatus(7, 4096, 1024, 3, 1000, 20, 0),
                hasRing);
    }

    @Override
    public List<OperationFigures> operations() {
        Latencies none = new Latencies(List.of(), 0);
        return List.of(
                new OperationFigures(
                        "default",
                        Operation.GET,
                        new Latencies(List.of(0L, reads, 0L, 0L, 0L, 0L, 0L, 1L), 10),
                        none,
                        Map.of()),
                new OperationFigures(
                        "default",
                        Operation.PUT,
                        none,
                        new Latencies(List.of(2L), 0),
                        Map.of("OutcomeUnknownException", 2L)));
    }

    /** What was asked of the held hints: true for replay. */
    final List<Boolean> released = new ArrayList<>();

    @Override
    public HintStatus heldHints() {
        return new HintStatus(3, 300, 1);
    }

    @Override
    public void releaseHeldHints(boolean replay) {
        released.add(replay);
    }

    @Override
    public Map<NodeId, HintStatus> hints() {
        return Map.of(SECOND.node(), KEPT);
    }

    @Override
    public TombstoneStatus tombstones() {
        return new TombstoneStatus(12, 3, "n2 is down", false, 0);
    }

    @Override
    public CompletionStage<Set<NodeId>> awaitHints(int timeoutMillis) {
        return CompletableFuture.completedFuture(owing);
    }

    @Override
    public List<ClientFigures> clients() {
        Client reports = new Client("com.acme.reports", "1.2.0", 87);
        return List.of(new ClientFigures(
                reports,
                "default",
                clientSinceMillis,
                new ClientFigures.Load(12.5, 3, 4096, 7, 2048, 1024),
                operations(),
                new ClientLimits(50, 0, 200)));
    }

    @Override
    public void announceMaintenance(long millis) {
        if (millis == 0) {
            maintenance.remove(FIRST.node());
        } else {
            maintenance.put(FIRST.node(), millis);
        }
    }

    @Override
    public Map<NodeId, Long> maintenance() {
        return maintenance;
    }

    @Override
    public CompletionStage<DrainStatus> drain(int timeoutMillis) {
        drainMillis = timeoutMillis;
        return CompletableFuture.completedFuture(drainsTo);
    }

    @Override
    public void undoDrain() {
        drained = DrainStatus.NONE;
    }

    @Override
    public DrainStatus drainStatus() {
        return drained;
    }

    @Override
    public List<String> problems() {
        return List.of("another node uses the name node1");
    }

    @Override
    public List<MemberView> members() {
        return List.of(
                new MemberView(member(FIRST), beliefs.get(FIRST.node()), 0),
                new MemberView(member(second()), beliefs.get(SECOND.node()), 9000),
                new MemberView(member(THIRD), beliefs.get(THIRD.node()), 100));
    }

    /** As it came back, maybe without its data. */
    private RingMember second() {
        return new RingMember(SECOND.node(), SECOND.endpoint(), secondStore, SECOND.rack(), SECOND.weight());
    }

    @Override
    public CompletionStage<Map<NodeId, NodeOpinion>> opinions(int timeoutMillis) {
        return CompletableFuture.completedFuture(opinions);
    }

    @Override
    public CompletionStage<Map<NodeId, NodeReport>> reports(int timeoutMillis) {
        return CompletableFuture.completedFuture(Map.of());
    }

    @Override
    public CompletionStage<Map<NodeId, Reach>> reach(int timeoutMillis) {
        return CompletableFuture.completedFuture(Map.of());
    }

    /** Has a node answer, with the beliefs of this one. */
    void answer(RingMember node, long epoch, Standing standing) {
        opinions.put(node.node(), new NodeOpinion(epoch, 8, standing, true, KEPT, beliefs));
    }

    private static Member member(RingMember of) {
        return new Member(of.node(), of.endpoint(), of.storeId(), of.rack(), of.weight(), 1, 2, 7, 8, 0);
    }

    @Override
    public RingState ring() {
        return hasRing
                ? new RingState(Optional.of(new FakeRing()), RingState.Standing.OWNER, "")
                : new RingState(Optional.empty(), RingState.Standing.FORMING, "Waiting for 127.0.0.2:7800.");
    }

    @Override
    public List<KeyspaceSettings> keyspaces() {
        return List.of(keyspace.settings());
    }

    @Override
    public CompletionStage<Set<NodeId>> dropKeyspace(String name, Set<NodeId> absent) {
        return CompletableFuture.completedFuture(Set.of());
    }

    @Override
    public Map<String, String> keyspaceSources() {
        return Map.of("default", "annulus.keyspace-default.cfg");
    }

    @Override
    public Optional<Keyspace> keyspace(String name) {
        return Optional.of(name).filter(keyspace.settings().name()::equals).map(same -> keyspace);
    }

    @Override
    public CompletionStage<List<ReplicaHolding>> endpoints(String name, byte[] key, int timeoutMillis) {
        return CompletableFuture.completedFuture(List.of(
                new ReplicaHolding(
                        "n1",
                        FIRST.endpoint(),
                        "rack1",
                        ReplicaAnswer.Role.OWNER,
                        ReplicaHolding.State.VALUE,
                        List.of(FakeKeyspace.sibling("v", 1)),
                        255,
                        840,
                        "memtable, 000012.sst"),
                new ReplicaHolding(
                        "n2",
                        SECOND.endpoint(),
                        "rack2",
                        ReplicaAnswer.Role.OWNER,
                        ReplicaHolding.State.SILENT,
                        List.of(),
                        0,
                        0,
                        "")));
    }

    /** The second member owns three of four arcs. */
    private final class FakeRing extends TestRing {

        FakeRing() {
            super(new TestRing(7, new Layout(List.of(FIRST, SECOND), 0, 0, 0, 0))
                    .agreeing(FakeNode.this.agreed)
                    .reporting(FakeNode.this.movement));
        }

        @Override
        public long hash() {
            return 8;
        }

        @Override
        public int arcBits() {
            return 2;
        }

        @Override
        public RingMember ownerOf(int arc) {
            return arc == 0 ? FIRST : SECOND;
        }
    }

    @Override
    public List<ClusterProblem> clusterProblems() {
        return FakeProblems.of(this);
    }

    @Override
    public List<Problem> diagnose() {
        return problems().stream()
                .map(message -> Problem.degraded("other", message))
                .toList();
    }

    @Override
    public Optional<Keyspace> keyspace(String name, String consumer) {
        return keyspace(name);
    }

    @Override
    public List<MapLosses> mapLosses() {
        return List.of();
    }

    @Override
    public CompletionStage<Set<NodeId>> truncate(String keyspace, Set<NodeId> absent) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Set<NodeId>> reuseKeyspace(String keyspace) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Set<NodeId>> createKeyspace(KeyspaceSettings settings) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Set<NodeId>> createKeyspace(String name, Map<String, String> settings) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Set<NodeId>> changeKeyspace(String name, Map<String, String> settings) {
        throw new UnsupportedOperationException();
    }
}
