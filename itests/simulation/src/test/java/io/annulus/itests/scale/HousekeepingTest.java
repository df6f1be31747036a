package io.annulus.itests.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.message.HandoverRequest;
import io.annulus.api.ring.Movement;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.itests.figures.Figure;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.testkit.wiring.Upkeep;
import io.annulus.versioning.RecordVersioning;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs, clean-up and purge on whole nodes beside a member that is down or a job that runs. */
class HousekeepingTest {
    private static final long SEED = Long.getLong("annulus.seed", 1);
    private static final TombstoneConfig PERIODS = new TombstoneConfig(20_000, 6_000, 10_000);
    private static final int ABSENT = 4;

    private ScaleWorld store;

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void theRowIsReachedInASmallRing(int linkedSize) {
        Figure row = new Housekeeping(8, linkedSize).measure(SEED, 1).get(0);
        assertTrue(row.reached(), row.measured());
    }

    @Test
    void anAbsentFormerOwnerBringsNoPurgedValueBack() {
        start();
        byte[] key = keys().filter(any -> store.owners(any).contains(ABSENT))
                .findFirst()
                .orElseThrow();
        store.await(store.keyspace(0).put(key, key, WriteOptions.all()));
        store.node(ABSENT).crash();
        store.change(emptying(ABSENT));
        store.await(store.keyspace(0).delete(key, WriteOptions.overwriting()));
        assertSoon(() -> store.owners(key).stream().noneMatch(owner -> store.holds(owner, key)));

        store.node(ABSENT).restart();
        store.awaitUp();

        assertSoon(() ->
                !store.holds(ABSENT, key) && store.annulus(ABSENT).heldHints().records() > 0);
        assertEquals(0, values(key));
    }

    @Test
    void theHintOfAnAbsentMemberBringsNoRetiredVersionBack() {
        store = new ScaleWorld(
                SEED,
                10,
                StoreKind.MAP,
                ScaleWorld.with(KeyspaceMode.CAUSAL, new Upkeep(RepairConfig.defaults(), PERIODS, 0)));
        byte[] key = keys().filter(any -> !store.owners(any).contains(0))
                .filter(any ->
                        store
                                .ring()
                                .replicas(Token.of(any), store.keyspace(0).settings())
                                .read()
                                .list()
                                .standIns()
                                .stream()
                                .limit(3)
                                .noneMatch(store.ring().members().get(0)::equals))
                .findFirst()
                .orElseThrow();
        int owner = store.owners(key).get(0);
        store.node(owner).stop();
        store.awaitUp();
        store.await(store.keyspace(0).put(key, key));
        store.world.runFor(Duration.ofSeconds(1));
        int holder = IntStream.range(0, 10)
                .filter(node ->
                        node != owner && store.annulus(node).status().hints().records() > 0)
                .findFirst()
                .orElseThrow();
        store.node(holder).stop();
        store.node(owner).restart();
        store.awaitUp();
        IntStream.range(0, 10).filter(node -> node != holder).forEach(node -> overwrite(node, key));
        assertSoon(() ->
                new RecordVersioning().contextSize(store.stored(owner, key).orElseThrow()) == 1);

        store.node(holder).restart();
        store.awaitUp();

        assertSoon(() -> store.annulus(holder).heldHints().records() > 0);
        assertEquals(1, values(key));
    }

    @ParameterizedTest
    @CsvSource({"reads, 1", "writes, 3", "maxVersionsBehind, 5"})
    void aJobWaitsForAFormerOwnerWhoseAnswerAloneIsAPromise(String setting, String value) {
        store = new ScaleWorld(
                SEED,
                5,
                StoreKind.MAP,
                ScaleWorld.configured(
                        KeyspaceMode.CAUSAL,
                        Map.of("absent.millis", "1000", "annulus.keyspace-scale/" + setting, value)));
        store.node(ABSENT).crash();
        store.commit(emptying(ABSENT));
        store.world.runFor(Duration.ofSeconds(30));
        assertEquals(
                Movement.Phase.SWITCHED, store.ring().movement().orElseThrow().phase());
    }

    @Test
    void aJobWaitsForAMemberThatLeaves() {
        start();
        store.node(ABSENT).crash();
        store.commit(new RingChange.Leave(store.node(ABSENT).settings().node()));
        store.world.runFor(Duration.ofSeconds(60));
        assertEquals(
                Movement.Phase.SWITCHED, store.ring().movement().orElseThrow().phase());
    }

    @Test
    void duringAJobOnlyTheLeftoversOfMovingArcsAreKept() {
        start();
        RingMember next = store.add();
        store.awaitUp();
        List<byte[]> owned = keys().filter(key -> store.owners(key).contains(ABSENT))
                .limit(20)
                .toList();
        owned.forEach(key -> store.await(store.keyspace(0).put(key, key, WriteOptions.all())));
        store.world.network().deliverOnly((from, message) -> !(message instanceof HandoverRequest));
        store.change(emptying(ABSENT));
        store.await(
                store.topology().pause(store.commit(new RingChange.Join(next)).id(), true));
        store.world.runFor(Duration.ofSeconds(1));
        store.world.network().deliverOnly((from, message) -> true);

        List<Boolean> moves = owned.stream()
                .map(key -> store.ring()
                                .replicas(Token.of(key), store.keyspace(0).settings())
                                .write()
                                .size()
                        > 1)
                .toList();
        store.world.runFor(Duration.ofSeconds(30));
        assertEquals(Set.of(false, true), Set.copyOf(moves));
        assertEquals(moves, owned.stream().map(key -> store.holds(ABSENT, key)).toList());
    }

    private void start() {
        store = new ScaleWorld(
                SEED,
                5,
                StoreKind.MAP,
                ScaleWorld.with(KeyspaceMode.CAUSAL, new Upkeep(RepairConfig.defaults(), PERIODS, 0)));
    }

    private void overwrite(int node, byte[] key) {
        Keyspace keyspace = store.keyspace(node);
        store.await(keyspace.put(
                key,
                key,
                WriteOptions.replacing(store.await(keyspace.get(key)).context())
                        .withWriteId(keyspace.newWriteId(key))));
    }

    private RingChange emptying(int node) {
        return new RingChange.Reweigh(
                store.node(node).settings().node(),
                0,
                store.node(node).settings().rack());
    }

    private static Stream<byte[]> keys() {
        return LongStream.range(0, 1_000).mapToObj(ScaleWorld::key);
    }

    private int values(byte[] key) {
        return store.await(store.keyspace(0).get(key, ReadOptions.all()))
                .values()
                .size();
    }

    private void assertSoon(BooleanSupplier condition) {
        assertTrue(store.until(Duration.ofMinutes(2), condition), () -> store.nodes.stream()
                .flatMap(node -> node.annulus().stream())
                .map(node -> node.heldHints().records() + " held, " + node.tombstones())
                .toList()
                .toString());
    }
}
