package io.annulus.rig.sim;

import static io.annulus.rig.sim.TestData.bytes;
import static io.annulus.rig.sim.TestData.texts;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.Lease;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.repair.RepairRound;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.ring.Token;
import io.annulus.api.ring.Topology;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.repair.Repairs;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.support.config.Configuration;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.testkit.wiring.Upkeep;
import io.annulus.testkit.wiring.Wiring;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Whole simulated nodes, with the steps of their operator and clients. Nodes are numbered from 1, like their names. A step without a number goes through
 * node 1. The services of a node exist only while it runs.
 */
public class SimulatedRing extends WorldDriver {

    public static final String KEYSPACE = "default";

    private final RingSetup setup;
    private final List<SimulatedAnnulus> nodes = new ArrayList<>();

    SimulatedRing(RingSetup setup, List<SimulatedNode> machines) {
        super(setup.world, setup.limit, setup.poll);
        this.setup = setup;
        machines.forEach(machine -> nodes.add(setup.wire(machine)));
    }

    public static RingSetup of(int founders) {
        return new RingSetup(founders);
    }

    /** The prefix of its nodes' names. */
    public String name() {
        return setup.name;
    }

    public String keyspaceName() {
        return setup.keyspace;
    }

    public List<SimulatedAnnulus> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    /** The numbers of all nodes. */
    public IntStream all() {
        return IntStream.rangeClosed(1, nodes.size());
    }

    public List<Integer> running() {
        return all().filter(i -> node(i).isRunning()).boxed().toList();
    }

    public List<Integer> founders() {
        return all().limit(setup.founders).boxed().toList();
    }

    public List<Integer> except(List<Integer> some) {
        return all().filter(i -> !some.contains(i)).boxed().toList();
    }

    public List<SimulatedNode> machines(List<Integer> some) {
        return some.stream().map(this::node).toList();
    }

    /** The stores of the running nodes. */
    public Stream<Annulus> stores() {
        return nodes.stream().flatMap(node -> node.annulus().stream());
    }

    public SimulatedAnnulus at(int i) {
        if (i < 1 || i > nodes.size()) {
            throw new IllegalArgumentException(
                    "There is no node " + i + ". Use 1 to " + nodes.size() + ", or call add() first.");
        }
        return nodes.get(i - 1);
    }

    public SimulatedNode node(int i) {
        return at(i).node();
    }

    public NodeId id(int i) {
        return node(i).settings().node();
    }

    public Annulus annulus(int i) {
        return at(i).annulus().orElseThrow(() -> lacks(i, "store"));
    }

    public Keyspace keyspace(int i) {
        return at(i).keyspace(keyspaceName()).orElseThrow(() -> lacks(i, "keyspace " + keyspaceName()));
    }

    public Topology topology(int i) {
        return at(i).topology().orElseThrow(() -> lacks(i, "topology service"));
    }

    public Repairs repairs(int i) {
        return at(i).repairs().orElseThrow(() -> lacks(i, "repair service"));
    }

    public <T> T repairs(int i, BiConsumer<Repairs, Completion<T>> request) {
        return call(i, done -> request.accept(repairs(i), done));
    }

    public Ring ring(int i) {
        return annulus(i).ring().ring().orElseThrow(() -> lacks(i, "ring"));
    }

    private NoSuchElementException lacks(int i, String what) {
        return new NoSuchElementException(
                node(i).isRunning()
                        ? "Node " + i + " has no " + what + ". If it has just started, call awaitSteady() first."
                        : "Node " + i + " is not running. Start it, or use another node.");
    }

    public Standing standing(int i) {
        return annulus(i).ring().standing();
    }

    /** Why a node has its {@link #standing}. */
    public String explanation(int i) {
        return annulus(i).ring().explanation();
    }

    public List<RingJob> jobs() {
        return await(topology(1).jobs());
    }

    public NodeTable table(int i) {
        return new NodeTable(this, i);
    }

    /** The member that a node is or can become, with its present data directory. */
    public RingMember member(int i) {
        NodeSettings own = node(i).settings();
        return new RingMember(
                id(i), own.endpoint(), node(i).storage().identity().storeId(), own.rack(), own.weight());
    }

    public boolean serves(int i) {
        return at(i).serves() && at(i).keyspace(keyspaceName()).isPresent();
    }

    /** The messages of a node's problems of one kind. */
    public List<String> problems(int i, String kind) {
        return annulus(i).diagnose().stream()
                .filter(problem -> problem.kind().equals(kind))
                .map(Problem::message)
                .toList();
    }

    public boolean hasProblem(int i, String kind) {
        return !problems(i, kind).isEmpty();
    }

    public Replicas replicas(byte[] key) {
        return ring(1).replicas(Token.of(key), keyspace(1).settings());
    }

    /** The owners that serve reads, in the order of the preference list. */
    public List<Integer> owners(byte[] key) {
        return replicas(key).read().list().owners().stream()
                .map(owner -> Integer.valueOf(owner.node().name().substring(name().length())))
                .toList();
    }

    /** Whether a node's own table has a record of the key, which may be a tombstone. */
    public boolean holds(int i, byte[] key) {
        return table(i).read(key).isPresent();
    }

    public WriteResult put(int i, String key, String value, WriteOptions options) {
        return put(i, bytes(key), value, options);
    }

    public WriteResult put(int i, byte[] key, String value, WriteOptions options) {
        return await(keyspace(i).put(key, bytes(value), options));
    }

    /** The value that a quorum read must find. */
    public String get(int i, String key) {
        byte[] value = get(i, key, ReadOptions.quorum())
                .value()
                .orElseThrow(() -> new NoSuchElementException(
                        "Node " + i + " found no value of '" + key + "'. Use read() for a key that may be absent."));
        return new String(value, StandardCharsets.UTF_8);
    }

    public ReadResult get(int i, String key, ReadOptions options) {
        return await(keyspace(i).get(bytes(key), options));
    }

    /** The siblings of a key as sorted text. */
    public List<String> read(int i, byte[] key, ReadOptions options) {
        return texts(await(keyspace(i).get(key, options)).values());
    }

    public Optional<Lease> acquire(int i, String lease, Duration duration, Duration wait) {
        return await(keyspace(i).leases().acquire(lease, id(i).name(), duration, wait));
    }

    /** Makes a call on a node's loop, and waits for its completion. */
    public <T> T call(int i, Consumer<Completion<T>> call) {
        CompletableFuture<T> done = new CompletableFuture<>();
        node(i).run(() -> call.accept(Completion.of(done::complete, done::completeExceptionally)));
        return await(done);
    }

    /** Starts a node outside the ring, with the founders as its seeds. No time passes. */
    public RingMember add() {
        return add(setup.weight, IntStream.rangeClosed(1, setup.founders));
    }

    public RingMember add(int weight, IntStream seeds) {
        return add(weight, seeds.mapToObj(seed -> node(seed).settings().endpoint()));
    }

    public RingMember add(int weight, Stream<Endpoint> seeds) {
        nodes.add(setup.wire(setup.machine(nodes.size() + 1, weight, seeds)));
        return member(nodes.size());
    }

    /** Starts nodes outside the ring, and waits until all see each other. Returns the last one. */
    public RingMember addSpares(int count) {
        IntStream.range(0, count).forEach(any -> add());
        awaitAllUp();
        return member(nodes.size());
    }

    public RingChange joining(int i) {
        return new RingChange.Join(member(i));
    }

    public RingChange reweighing(int i, int weight) {
        return new RingChange.Reweigh(id(i), weight, node(i).settings().rack());
    }

    /** The change by which a node that lost its data takes its own place. */
    public RingChange readmitting(int i) {
        return new RingChange.Replace(id(i), member(i));
    }

    /** Commits changes, and waits until they have begun. */
    public RingJob commit(RingChange... changes) {
        return commit(1, changes);
    }

    public RingJob commit(int i, RingChange... changes) {
        for (RingChange change : changes) {
            await(topology(i).add(change));
        }
        return await(topology(i).commit(true));
    }

    /** Commits a change that must not need force, and waits until it has begun. */
    public RingJob commitUnforced(RingChange change) {
        await(topology(1).add(change));
        return await(topology(1).commit(false));
    }

    /** Starts one more node, and waits until it has joined the ring. */
    public void grow() {
        add();
        awaitSteady();
        commitUnforced(joining(nodes.size()));
        awaitSteady();
    }

    /** Gives up the lost voters, and waits until the recovery has begun. */
    public void recover(int i) {
        await(topology(i).recover(await(topology(i).planRecovery())));
    }

    /** Commits changes, and waits for their end. */
    public void change(RingChange... changes) {
        commit(changes);
        awaitSettled();
    }

    public Cancellable isolate(int i) {
        return world.network().isolate(node(i));
    }

    /** Cuts the power of a node, starts it, and waits until all see each other. */
    public void powerCycle(int i) {
        node(i).crash();
        node(i).restart();
        awaitAllUp();
    }

    /** Cuts the power of all nodes at once, starts them, and waits until they see each other. */
    public void powerCycleAll() {
        all().forEach(i -> node(i).crash());
        all().forEach(i -> node(i).restart());
        awaitAllUp();
    }

    /** Cuts the power of a node, and starts it with its wall clock so far ahead. No time passes. */
    public void bootWithSkew(int i, Duration skew) {
        node(i).crash();
        node(i).skewWall(skew);
        node(i).restart();
    }

    public void stop(int... numbers) {
        IntStream.of(numbers).forEach(i -> node(i).stop());
    }

    /** Starts stopped nodes together, and waits until the ring is {@linkplain #awaitSteady steady}. */
    public void start(int... numbers) {
        IntStream.of(numbers).forEach(i -> node(i).restart());
        awaitSteady();
    }

    /** Kills a node, and starts it on an empty directory. No time passes. */
    public void loseDisk(int i) {
        node(i).kill();
        node(i).wipe();
        node(i).restart();
    }

    /** Stops a node cleanly if it runs, and starts it. Does not wait until it serves. */
    public void stopAndStart(int i) {
        if (node(i).isRunning()) {
            node(i).stop();
        }
        node(i).restart();
    }

    /** The same, and waits until all see each other. */
    public void restart(int i) {
        stopAndStart(i);
        awaitAllUp();
    }

    /** Files with only these settings, each as {@code key=value}. */
    public static Wiring files(String... settings) {
        Configuration files = Configuration.EMPTY;
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            files = files.with(parts[0], parts[1]);
        }
        return new Wiring(files, List.of(), List.of());
    }

    /** Stops a node and starts it with only these {@link #files}, and with the upkeep of the setup or else the usual one. */
    public void edit(int i, String... settings) {
        at(i).configure(files(settings), setup.upkeep.orElse(Upkeep.USUAL));
        stopAndStart(i);
    }

    /** Each node announces the highest feature level from its next start on. */
    public void installNewest() {
        setup.featureLevel = FeatureLevel.highest();
    }

    /** Restarts one node after the other with the newest version, and raises the feature level. */
    public void upgrade() {
        installNewest();
        for (int i : running()) {
            restart(i);
            awaitChecked();
        }
        await(topology(1).commitUpgrade());
    }

    /** Stops all nodes, and leaves them with their ring at feature level 1, 2 or 3, as an earlier release would. The ring must not be changing. */
    public void stopAtLevel(int level) {
        StoredRing.stopAll(this, level);
    }

    /** Copies the disk of every node as it is now. */
    public void backUp() {
        all().forEach(i -> node(i).store().backUp());
    }

    /** Cuts the power of the running nodes, and starts all on their copies, declared as a restore of all nodes. No time passes. */
    public void restoreAll() {
        running().forEach(i -> node(i).crash());
        all().mapToObj(this::node).forEach(node -> {
            if (!node.restore()) {
                throw new IllegalStateException(node + " has no backup. Call backUp first.");
            }
            node.store().declareLatest();
            node.restart();
        });
    }

    /** Runs a round of anti-entropy on a node. */
    public RepairRound repair(int i) {
        Repairs repairs = repairs(i);
        node(i).run(() -> repairs.compare(true));
        until("anti-entropy", () -> repairs.status().requested().orElseThrow().over());
        return repairs.status().requested().orElseThrow();
    }

    /** Waits until the running nodes serve, and count as many members up as there are running nodes. */
    public void awaitAllUp() {
        int running = running().size();
        IntPredicate isServing = setup.awaitsKeyspace ? this::serves : i -> at(i).serves();
        untilAll(
                "all nodes to meet",
                i -> isServing.test(i) && annulus(i).status().membersUp() == running);
    }

    /** Waits until no node holds back its answers for the check of its data directory. */
    public void awaitChecked() {
        untilAll("the check of the directories", i -> !at(i).isCheckingDirectory());
    }

    /** Waits until the running nodes use one ring, in which nothing moves. */
    public void awaitSettled() {
        int first = running().get(0);
        untilAll(
                "the ring to settle",
                i -> hasRing(first)
                        && hasRing(i)
                        && Movement.of(ring(i)).isEmpty()
                        && ring(i).epoch() == ring(first).epoch());
    }

    /** Waits for a moment in which the running nodes serve, see each other and use identical rings in which nothing moves. */
    public void awaitSteady() {
        List<Integer> running = running();
        int first = running.get(0);
        untilAll(
                "a steady ring",
                i -> serves(first)
                        && serves(i)
                        && Movement.of(ring(i)).isEmpty()
                        && ring(i).hash() == ring(first).hash()
                        && annulus(i).status().membersUp() == running.size());
    }

    private boolean hasRing(int i) {
        return at(i).annulus().flatMap(store -> store.ring().ring()).isPresent();
    }

    /** Waits until no owner has a record of the key. */
    public void awaitPurge(byte[] key) {
        until("the purge", () -> owners(key).stream().noneMatch(owner -> holds(owner, key)));
    }

    /** Waits until a condition holds for all running nodes at once. */
    public void untilAll(String what, IntPredicate condition) {
        IntPredicate passes = i -> !node(i).isRunning() || condition.test(i);
        // A status takes time in proportion to the ring, so nodes that have passed are not asked again until all have.
        Deque<Integer> left = new ArrayDeque<>(running());
        until(what, () -> {
            while (!left.isEmpty() && passes.test(left.getFirst())) {
                left.removeFirst();
            }
            return left.isEmpty() && all().allMatch(passes);
        });
    }
}
