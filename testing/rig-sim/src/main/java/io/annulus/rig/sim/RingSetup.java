package io.annulus.rig.sim;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.replication.TombstoneConfig;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.runtime.Messenger;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.testkit.wiring.SimulatedLinks;
import io.annulus.testkit.wiring.Upkeep;
import io.annulus.testkit.wiring.Wiring;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds a {@link SimulatedRing}. By default its nodes store in maps and serve the causal keyspace {@value SimulatedRing#KEYSPACE} with three replicas,
 * in a new world whose seed is the property {@code annulus.seed}, or 1. Use a setup for one ring only.
 */
public final class RingSetup {

    private static final int MOST_SHARED_SEEDS = 200;

    final int founders;
    SimulatedWorld world = new SimulatedWorld(Long.getLong("annulus.seed", 1));
    String name = "n";
    int weight = 100;
    String keyspace;
    boolean awaitsKeyspace;
    Optional<Upkeep> upkeep = Optional.empty();
    int featureLevel = FeatureLevel.highest();
    Duration limit = WorldDriver.USUAL_LIMIT;
    Duration poll = WorldDriver.USUAL_POLL;
    private int spares;
    private Configuration files = Configuration.EMPTY;
    private Function<SimulatedNode, Wiring> wiring = node -> new Wiring(files, List.of(), List.of());
    private Seams seams = Seams.NONE;
    private Consumer<SimulatedWorld> storage = any -> {};

    RingSetup(int founders) {
        this.founders = founders;
        mode(KeyspaceMode.CAUSAL);
    }

    public RingSetup seed(long seed) {
        return in(new SimulatedWorld(seed), name);
    }

    /** Puts the ring into a world that may have others. The names of its nodes are the prefix and their numbers. */
    public RingSetup in(SimulatedWorld shared, String prefix) {
        world = shared;
        name = prefix;
        return this;
    }

    /** Further nodes that run, but are not members of the ring. */
    public RingSetup spares(int count) {
        spares = count;
        return this;
    }

    public RingSetup weight(int ofEachNode) {
        weight = ofEachNode;
        return this;
    }

    /** @param choice calls {@link SimulatedWorld#storeIn} */
    public RingSetup storage(Consumer<SimulatedWorld> choice) {
        storage = choice;
        return this;
    }

    /** Serves only the default keyspace, in this mode. */
    public RingSetup mode(KeyspaceMode mode) {
        return keyspaces(KeyspaceSettings.of(SimulatedRing.KEYSPACE, mode, 3));
    }

    /** Replaces the files of all keyspaces. The ring's reads and writes use the first, and a node is up only once it serves that one. */
    public RingSetup keyspaces(KeyspaceSettings... all) {
        files = KeyspaceValues.withKeyspaces(files, List.of(all));
        awaitsKeyspace = all.length > 0;
        return all.length == 0 ? this : using(all[0].name());
    }

    /** Names the keyspace of the ring's reads and writes, without configuring it. */
    public RingSetup using(String keyspaceName) {
        keyspace = keyspaceName;
        return this;
    }

    /** @param key {@code FILE/KEY}, or a key that only one file has */
    public RingSetup set(String key, Object value) {
        files = files.with(key, value.toString());
        return this;
    }

    /** Gives each node its own files, instead of the keyspaces and settings of this setup. */
    public RingSetup wiring(Function<SimulatedNode, Wiring> ofNode) {
        wiring = ofNode;
        awaitsKeyspace = false;
        return this;
    }

    /** Overrides what the files say about repair, purge and readmission. */
    public RingSetup upkeep(Upkeep chosen) {
        upkeep = Optional.of(chosen);
        return this;
    }

    /** The usual upkeep with other periods of the purge. */
    public RingSetup tombstones(TombstoneConfig periods) {
        return upkeep(new Upkeep(Upkeep.USUAL.repair(), periods, 0));
    }

    /** Puts seams over those that were given before. */
    public RingSetup seams(Seams more) {
        seams = seams == Seams.NONE ? more : seams.under(more);
        return this;
    }

    /** Wraps the messenger of each incarnation of a node. */
    public RingSetup messenger(BiFunction<SimulatedNode, Messenger, Messenger> wrapper) {
        return seams(new Seams() {
            @Override
            public Messenger messenger(SimulatedNode node, Messenger real) {
                return wrapper.apply(node, real);
            }
        });
    }

    /** The highest level that the nodes announce until {@link SimulatedRing#installNewest}. No ring forms below level 4; see {@link SimulatedRing#stopAtLevel}. */
    public RingSetup featureLevel(int level) {
        featureLevel = level;
        return featureLevel(node -> featureLevel);
    }

    /** The highest level that a node announces, which it asks for at each start. */
    public RingSetup featureLevel(ToIntFunction<SimulatedNode> ofNode) {
        return seams(new Seams() {
            @Override
            public int featureLevel(SimulatedNode node, int real) {
                return ofNode.applyAsInt(node);
            }
        });
    }

    /** How many version ids a node reserves at a time. */
    public RingSetup dotsReserved(int dots) {
        seams = new Seams() {
            @Override
            public int dotsReserved() {
                return dots;
            }
        }.under(seams);
        return this;
    }

    /** How long a wait may take; two minutes by default. */
    public RingSetup limit(Duration ofEachWait) {
        limit = ofEachWait;
        return this;
    }

    /** How often a wait checks its condition; every 20 ms by default. Zero checks after each event, and then the condition itself must not wait. */
    public RingSetup poll(Duration interval) {
        poll = interval;
        return this;
    }

    /** Starts the nodes, and waits until they serve and see each other. */
    public SimulatedRing start() {
        SimulatedRing ring = boot();
        ring.awaitAllUp();
        return ring;
    }

    /** Starts the nodes, and lets no time pass. */
    public SimulatedRing boot() {
        return bootOn(machines());
    }

    /** The same on machines that the caller has added to the world of {@link #in}, the founders first. */
    public SimulatedRing bootOn(List<SimulatedNode> machines) {
        return new SimulatedRing(this, machines);
    }

    /** The links lie below the other seams, which may wrap them. */
    RingSetup linkedBy(SimulatedLinks links) {
        int dots = seams.dotsReserved();
        seams = links.under(seams);
        return dotsReserved(dots);
    }

    List<SimulatedNode> machines() {
        storage.accept(world);
        int before = world.nodes().size();
        return IntStream.rangeClosed(1, founders + spares)
                .mapToObj(number -> machine(
                        number, weight, seedsOf(number).mapToObj(seed -> SimulatedWorld.endpoint(before + seed))))
                .toList();
    }

    /** The ring is the same if only the first node lists all founders. Founders with long lists take most of a minute to form it. */
    private IntStream seedsOf(int number) {
        return number == 1 || founders <= MOST_SHARED_SEEDS
                ? IntStream.rangeClosed(1, founders)
                : IntStream.of(1, 1 + number / 8, number).distinct();
    }

    SimulatedNode machine(int number, int ownWeight, Stream<Endpoint> seeds) {
        // A node may have moved to the next address.
        Endpoint endpoint = IntStream.iterate(world.nodes().size() + 1, next -> next + 1)
                .mapToObj(SimulatedWorld::endpoint)
                .filter(free -> world.nodes().stream()
                        .noneMatch(node -> node.settings().endpoint().equals(free)))
                .findFirst()
                .orElseThrow();
        Path directory = Path.of("/simulated/" + name + number);
        return world.addNode(new NodeSettings(
                new NodeId(name + number), endpoint, "r" + number, ownWeight, seeds.toList(), directory));
    }

    SimulatedAnnulus wire(SimulatedNode node) {
        return upkeep.isPresent()
                ? new SimulatedAnnulus(node, wiring.apply(node), seams, upkeep.get())
                : new SimulatedAnnulus(node, wiring.apply(node), seams);
    }
}
