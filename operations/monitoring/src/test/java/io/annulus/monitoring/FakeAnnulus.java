package io.annulus.monitoring;

import io.annulus.api.Annulus;
import io.annulus.api.DrainStatus;
import io.annulus.api.HintStatus;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Latencies;
import io.annulus.api.LoadStatus;
import io.annulus.api.NodeStatus;
import io.annulus.api.Operation;
import io.annulus.api.OperationFigures;
import io.annulus.api.TombstoneStatus;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.MapLosses;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.PreferenceList;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.ring.Token;
import io.annulus.api.storage.StorageStatus;
import io.annulus.api.storage.StorageStatus.State;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.StoreRing;
import io.annulus.spi.storage.Job;
import io.annulus.spi.storage.QuarantinedRange;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Four nodes, each quarter of the keys on three of them; or more, in four racks. */
public final class FakeAnnulus {

    private static final int RACKS = 4;
    private static final int COPIES = 3;

    public final Set<Integer> down = new TreeSet<>();
    public Standing standing = Standing.OWNER;
    public State storage = State.OPEN;
    public String cause = "";
    public List<Problem> diagnosed = List.of();
    public List<ClusterProblem> listed = List.of();
    public List<String> keyspaces = List.of("carts");
    public boolean isStrict;
    public AgreedValues agreed = AgreedValues.NONE.with("region", "east");

    /** A power of two, since each owns as many arcs as the others. */
    public int nodes = 4;

    final Map<String, Job.State> jobs = new LinkedHashMap<>();
    Pulse pulse = Pulse.STEADY;
    DrainStatus drain = DrainStatus.NONE;
    public Map<NodeId, Long> maintenance = Map.of();
    int damaged;
    int refused;

    /** What there is to see of it. */
    public StatusSample sight(long wallMillis) {
        QuarantinedRange range =
                new QuarantinedRange("carts", new Token(0, 0), new Token(1, 0), "7.sst", "a flipped bit");
        List<Job> work = new ArrayList<>();
        jobs.forEach((name, state) -> work.add(job(work.size() + 1, name, state)));
        return new StatusSample(Optional.of(annulus()), pulse, Collections.nCopies(damaged, range), work, wallMillis);
    }

    private static Job job(long number, String name, Job.State state) {
        return fake(Job.class, (method, arguments) -> switch (method) {
            case "number" -> number;
            case "name" -> name;
            case "state" -> state;
            case "cause" -> state == Job.State.FAILED ? Optional.of(new IOException("no room")) : Optional.empty();
            default -> throw new UnsupportedOperationException(method);
        });
    }

    public Annulus annulus() {
        return fake(Annulus.class, (method, arguments) -> switch (method) {
            case "status" -> status();
            case "problems" -> List.of("a problem");
            case "mapLosses" -> List.of(new MapLosses("carts", 5, 2));
            case "diagnose" -> diagnosed;
            case "clusterProblems" -> listed;
            case "members" -> IntStream.range(0, nodes).mapToObj(this::view).toList();
            case "ring" -> ring();
            case "keyspaces" -> keyspaces.stream().map(this::settings).toList();
            case "drainStatus" -> drain;
            case "maintenance" -> maintenance;
            case "operations" -> List.of(operations());
            case "hints" -> Map.of(owner(1).node(), new HintStatus(2, 300, 4_500));
            case "tombstones" -> new TombstoneStatus(7, 1, "", false, 0);
            default -> throw new UnsupportedOperationException(method);
        });
    }

    private KeyspaceSettings settings(String name) {
        KeyspaceSettings sloppy = KeyspaceSettings.of(name, KeyspaceMode.CAUSAL, COPIES);
        return new KeyspaceSettings(
                sloppy.name(),
                sloppy.mode(),
                sloppy.copies(),
                1,
                COPIES,
                !isStrict,
                sloppy.timeoutMillis(),
                sloppy.maxValueBytes(),
                sloppy.maxSiblings(),
                sloppy.storage());
    }

    /** Three took 5, 5 and 100 microseconds. */
    private static OperationFigures operations() {
        List<Long> counts = new ArrayList<>();
        for (int i = 0; i <= Latencies.bucketOf(100); i++) {
            counts.add(i == 5 ? 2L : i == Latencies.bucketOf(100) ? 1L : 0L);
        }
        return new OperationFigures(
                "carts",
                Operation.GET,
                new Latencies(counts, 110),
                new Latencies(List.of(1L), 0),
                Map.of("UnavailableException", 1L));
    }

    private NodeStatus status() {
        return new NodeStatus(
                view(0).member(),
                ring(),
                new StorageStatus(storage, cause, 1, 1, 1),
                nodes - down.size(),
                nodes,
                HintStatus.NONE,
                new LoadStatus(3, 100, 0, 6 + refused, 50, 4, 2),
                standing != Standing.CONFLICT);
    }

    /** An entry about node n2. */
    public static ClusterProblem entry(ClusterProblem.Severity severity, String cause, boolean isNew) {
        return new ClusterProblem(
                ClusterProblem.DOWN, severity, List.of(owner(2).node()), cause, "Calls work.", "Start it.", isNew);
    }

    /** A member by its number, from 0. */
    public static RingMember owner(int node) {
        return new RingMember(
                new NodeId("n" + node), new Endpoint("127.0.0." + (node + 1), 7800), node, "r" + node % RACKS, 1);
    }

    private MemberView view(int node) {
        RingMember owner = owner(node);
        return new MemberView(
                new Member(
                        owner.node(), owner.endpoint(), owner.storeId(), owner.rack(), owner.weight(), 1, 2, 7, 8, 0),
                down.contains(node) ? MemberStatus.DOWN : MemberStatus.UP,
                down.contains(node) ? 60_000 : 0);
    }

    private RingState ring() {
        Ring ring = fake(StoreRing.class, (method, arguments) -> switch (method) {
            case "epoch" -> 7L;
            case "agreed" -> agreed;
            case "owningMembers" -> nodes;
            case "movement" -> Optional.empty();
            case "arcBits" -> Integer.numberOfTrailingZeros(nodes);
            case "ownerOf" -> owner((int) arguments[0]);
            case "members", "targetMembers" ->
                IntStream.range(0, nodes).mapToObj(FakeAnnulus::owner).toList();
            case "replicas" -> replicas(((Token) arguments[0]).arc(2), (KeyspaceSettings) arguments[1]);
            default -> throw new UnsupportedOperationException(method);
        });
        return new RingState(Optional.of(ring), standing, "its disk is new");
    }

    private Replicas replicas(int quarter, KeyspaceSettings settings) {
        List<RingMember> owners = IntStream.range(quarter, quarter + COPIES)
                .mapToObj(node -> owner(node % nodes))
                .toList();
        ReplicaSet set =
                new ReplicaSet(COPIES, settings.reads(), settings.writes(), new PreferenceList(owners, List.of()));
        return new Replicas(7, set, List.of(set), 0, 0);
    }

    /** What an interface's method gives, by its name. */
    public interface Answers {
        Object to(String method, Object[] arguments);
    }

    /** An interface of which some methods are there. */
    public static <T> T fake(Class<T> type, Answers answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.to(method.getName(), arguments)));
    }
}
