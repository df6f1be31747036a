package io.annulus.shell.doctor;

import io.annulus.api.Annulus;
import io.annulus.api.ClientFigures;
import io.annulus.api.DrainStatus;
import io.annulus.api.HintStatus;
import io.annulus.api.HotKey;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.LoadStatus;
import io.annulus.api.NodeOpinion;
import io.annulus.api.NodeReport;
import io.annulus.api.NodeStatus;
import io.annulus.api.OperationFigures;
import io.annulus.api.Reach;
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
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.storage.StorageStatus;
import io.annulus.shell.FakeProblems;
import io.annulus.simulator.fake.TestRing;
import io.annulus.spi.health.Monitored;
import io.annulus.spi.health.ProblemBoard;
import io.annulus.spi.ring.FeatureLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Three nodes in three racks, all well until a test says otherwise. */
final class FakeCluster implements Annulus, Monitored {

    static final long EPOCH = 7;

    private final ProblemBoard board = new ProblemBoard();
    final List<String> problems = new ArrayList<>();
    final Map<NodeId, HintStatus> hints = new HashMap<>();
    /** Names of nodes that the ring does not name, and that are down. */
    final List<String> formerClients = new ArrayList<>();

    final List<String> racks = new ArrayList<>(List.of("r1", "r2", "r3"));
    RingState.Standing standing = RingState.Standing.OWNER;
    int featureLevel = FeatureLevel.highest();
    StorageStatus.State storage = StorageStatus.State.OPEN;
    MemberStatus second = MemberStatus.UP;
    long refused;
    final Map<NodeId, Long> maintenance = new HashMap<>();
    boolean serves = true;

    private List<RingMember> owners() {
        return Stream.iterate(0, i -> i + 1)
                .limit(racks.size())
                .map(i -> new RingMember(new NodeId("n" + (i + 1)), endpoint(i), i, racks.get(i), 1))
                .toList();
    }

    private static Endpoint endpoint(int node) {
        return new Endpoint("127.0.0." + (node + 1), 7800);
    }

    private static Member member(RingMember of) {
        return new Member(of.node(), of.endpoint(), of.storeId(), of.rack(), of.weight(), 1, 2, 7, 8, 0);
    }

    @Override
    public ProblemBoard board() {
        return board;
    }

    @Override
    public NodeStatus status() {
        return new NodeStatus(
                member(owners().get(0)),
                ring(),
                new StorageStatus(storage, "the disk said no", 1, 1, 1),
                3,
                3,
                HintStatus.NONE,
                new LoadStatus(0, 100, 0, refused, 0, 0, 0),
                serves);
    }

    @Override
    public List<String> problems() {
        return problems;
    }

    @Override
    public List<MemberView> members() {
        Stream<MemberView> clients = formerClients.stream()
                .map(name -> new RingMember(new NodeId(name), endpoint(8), 8, "r1", 1))
                .map(client -> new MemberView(member(client), MemberStatus.DOWN, 60_000));
        Stream<MemberView> members = owners().stream()
                .map(owner -> new MemberView(
                        member(owner), owner.node().name().equals("n2") ? second : MemberStatus.UP, 60_000));
        return Stream.concat(members, clients).toList();
    }

    @Override
    public RingState ring() {
        return new RingState(
                Optional.of(new TestRing(EPOCH, owners()).atLevel(featureLevel)), standing, "its disk is new");
    }

    @Override
    public List<KeyspaceSettings> keyspaces() {
        return List.of(KeyspaceSettings.of("default", KeyspaceMode.CAUSAL, 3));
    }

    @Override
    public Map<String, String> keyspaceSources() {
        return Map.of("default", "annulus.keyspace-default.cfg");
    }

    @Override
    public Optional<Keyspace> keyspace(String name) {
        return Optional.empty();
    }

    @Override
    public CompletionStage<List<ReplicaHolding>> endpoints(String keyspace, byte[] key, int timeoutMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<ClientFigures> clients() {
        return List.of();
    }

    @Override
    public CompletionStage<DrainStatus> drain(int timeoutMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void undoDrain() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void announceMaintenance(long millis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<NodeId, Long> maintenance() {
        return maintenance;
    }

    @Override
    public DrainStatus drainStatus() {
        return DrainStatus.NONE;
    }

    @Override
    public CompletionStage<Map<NodeId, NodeOpinion>> opinions(int timeoutMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Map<NodeId, NodeReport>> reports(int timeoutMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Map<NodeId, Reach>> reach(int timeoutMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<OperationFigures> operations() {
        return List.of();
    }

    @Override
    public Map<NodeId, HintStatus> hints() {
        return hints;
    }

    @Override
    public TombstoneStatus tombstones() {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Set<NodeId>> awaitHints(int timeoutMillis) {
        throw new UnsupportedOperationException();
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
    public CompletionStage<List<HotKey>> hotKeys(int sampleMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public HintStatus heldHints() {
        return HintStatus.NONE;
    }

    @Override
    public void releaseHeldHints(boolean replay) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Set<NodeId>> truncate(String keyspace, Set<NodeId> absent) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Set<NodeId>> dropKeyspace(String keyspace, Set<NodeId> absent) {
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
