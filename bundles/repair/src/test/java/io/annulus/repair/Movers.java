package io.annulus.repair;

import static io.annulus.simulator.fake.Completions.succeeding;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.ring.Token;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.simulator.fake.Layout;
import io.annulus.simulator.fake.TestMembership;
import io.annulus.simulator.fake.TestRing;
import io.annulus.simulator.fake.TestRings;
import io.annulus.spi.message.MoveReply;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.RangeCopy;
import io.annulus.spi.storage.TableSpec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Three old owners, {@code n1} to {@code n3}, and a new one, {@code n4}, that is to copy the whole circle in four ranges. */
public final class Movers {

    public static final String KEYSPACE = "things";
    private static final Duration LOOK = Duration.ofMillis(20);

    public final SimulatedWorld world;
    public final List<SimulatedNode> nodes;
    public final Map<SimulatedNode, TestRings> rings = new LinkedHashMap<>();
    public final Map<SimulatedNode, Repair> repairs = new LinkedHashMap<>();
    public final Map<SimulatedNode, List<KeyspaceSettings>> served = new LinkedHashMap<>();
    final SetVersioning versioning = new SetVersioning();
    public RepairConfig config = new RepairConfig(4096, 2, 4, 1_000, 1 << 30, 0, 0);
    boolean isAllOld;
    Duration sweepTime = Duration.ZERO;
    public TestRing ring;

    public Movers(long seed) {
        world = new SimulatedWorld(seed);
        nodes = world.addNodes(4);
        List<RingMember> members = nodes.stream()
                .map(node -> new RingMember(
                        node.settings().node(),
                        node.settings().endpoint(),
                        node.storage().identity().storeId(),
                        node.settings().rack(),
                        1))
                .toList();
        ring = joining(members, 3, 2);
        for (SimulatedNode node : nodes) {
            rings.put(node, new TestRings(ring, asked -> {}));
            served.put(node, List.of(KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, 3)));
        }
    }

    /** A ring whose first members own every key, while the others copy each range from {@code enough} of them. */
    public static TestRing joining(List<RingMember> members, int owners, int enough) {
        List<RingMember> sources = members.subList(0, owners);
        return new TestRing(1, Layout.ownedByAll(sources, 2))
                .joinedBy(members.subList(owners, members.size()), Map.of(KEYSPACE, quarters(sources, enough)));
    }

    /** The circle in four ranges. */
    static List<RangeCopy> quarters(List<RingMember> sources, int enough) {
        List<RangeCopy> ranges = new ArrayList<>();
        for (long quarter = 0; quarter < 4; quarter++) {
            long first = quarter << 62;
            ranges.add(new RangeCopy(new Token(first, 0), new Token(first | -1L >>> 2, -1), sources, enough));
        }
        return ranges;
    }

    public SimulatedNode newOwner() {
        return nodes.get(3);
    }

    /** Starts copying on all nodes, now and in each later life. */
    public Movers start() {
        nodes.forEach(node -> node.program(this::wire));
        return this;
    }

    private void wire(SimulatedNode node) {
        rings.get(node).restart();
        Repair repair = new Repair(environment(node));
        repairs.put(node, repair);
        repair.start();
    }

    public RepairEnvironment environment(SimulatedNode node) {
        return new RepairEnvironment(
                node,
                node.messenger(),
                new TestMembership(node.settings().node(), List.of(node.settings())) {
                    @Override
                    public MemberStatus statusOf(NodeId id) {
                        return nodes.stream()
                                        .anyMatch(each -> each.settings().node().equals(id) && each.isRunning())
                                ? MemberStatus.UP
                                : MemberStatus.DOWN;
                    }
                },
                rings.get(node),
                node.storage(),
                versioning,
                () -> served.get(node),
                new TestStaleRecords(this, node.loop()),
                config);
    }

    /** Gives a node a record of a key, as a write would. */
    public void put(SimulatedNode node, byte[] key, byte[] record) {
        node.run(() -> node.storage()
                .openTable(TableSpec.of(served.get(node).get(0), versioning))
                .append(Token.of(key), key, record, succeeding()));
    }

    public void put(SimulatedNode node, String key, Integer... numbers) {
        put(node, bytes(key), SetVersioning.record(numbers));
    }

    /** What the new owner has of a key. */
    TreeSet<Integer> copied(byte[] key) {
        return held(newOwner(), key);
    }

    /** The numbers that a node has synced under a key. */
    public static TreeSet<Integer> held(SimulatedNode node, String key) {
        return held(node, bytes(key));
    }

    private static TreeSet<Integer> held(SimulatedNode node, byte[] key) {
        byte[] record = node.disk().synced(KEYSPACE, Token.of(key), key);
        return record.length == 0 ? new TreeSet<>() : SetVersioning.numbers(record);
    }

    public TreeSet<Integer> copied(String key) {
        return copied(bytes(key));
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Has the next rings define the keyspace, so that its ranges are streamed in batches. */
    public Movers defined() {
        ring = ring.agreeing(
                new AgreedValues(new TreeMap<>(Map.of(Definitions.KEYSPACES.nameOf(KEYSPACE), "causal 3 2 2 0 0 0;"))));
        return this;
    }

    /** Lets a movement begin, or changes it, on all nodes at once. */
    public void move(Movement movement) {
        ring = ring.next().reporting(Optional.of(movement));
        nodes.forEach(node -> use(node, ring));
    }

    /** Lets movement 2 begin, as fast as it can. */
    public void move() {
        move(new Movement(2, Movement.Phase.COPYING, false, 1L << 40));
    }

    public void end() {
        ring = ring.next().reporting(Optional.empty());
        nodes.forEach(node -> use(node, ring));
    }

    void use(SimulatedNode node, TestRing newRing) {
        use(node, newRing, Standing.OWNER);
    }

    void use(SimulatedNode node, TestRing newRing, Standing standing) {
        if (node.isRunning()) {
            node.run(() -> rings.get(node).use(newRing, standing));
        } else {
            rings.get(node).restart();
            rings.get(node).use(newRing, standing);
        }
    }

    public MoveReply progress() {
        return progress(2);
    }

    private MoveReply progress(long movement) {
        MoveReply[] reply = new MoveReply[1];
        newOwner().run(() -> reply[0] = repairs.get(newOwner()).newOwner().progress(movement));
        return reply[0];
    }

    public boolean isComplete() {
        return isComplete(2);
    }

    public boolean isComplete(long movement) {
        return newOwner().isRunning() && progress(movement).lacking().isEmpty();
    }

    /** Looks now and then alone, which is many times faster than after each event. */
    public boolean runUntilComplete(Duration limit) {
        long end = world.nanos() + limit.toNanos();
        while (!isComplete() && world.nanos() < end) {
            world.runFor(LOOK);
        }
        return isComplete();
    }
}
