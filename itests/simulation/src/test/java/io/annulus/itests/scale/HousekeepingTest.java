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
import io.annulus.api.runtime.HybridClock;
import io.annulus.api.version.Dot;
import io.annulus.api.version.Floor;
import io.annulus.api.version.Stamp;
import io.annulus.api.version.Versioned;
import io.annulus.itests.figures.Figure;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.testkit.wiring.Upkeep;
import io.annulus.versioning.RecordVersioning;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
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
    @ValueSource(ints = {0, 6})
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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theHintOfAnAbsentMemberBringsNoRetiredVersionBack(boolean hasReleasedMarks) {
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
        int writer = store.owners(key).get(1);
        store.node(owner).stop();
        restartWithSkew(writer, Duration.ofSeconds(40));
        store.await(store.keyspace(writer).put(key, key));
        store.world.runFor(Duration.ofSeconds(1));
        int holder = IntStream.range(0, 10)
                .filter(node ->
                        node != owner && store.annulus(node).status().hints().records() > 0)
                .findFirst()
                .orElseThrow();
        store.node(holder).stop();
        store.node(owner).restart();
        restartWithSkew(writer, Duration.ZERO);
        IntStream.range(0, 10).filter(node -> node != holder).forEach(node -> overwrite(node, key));
        if (hasReleasedMarks) {
            markAsTheSecondRelease(key);
        }
        assertSoon(() ->
                new RecordVersioning().contextSize(store.stored(owner, key).orElseThrow()) == 1);

        store.node(holder).restart();
        store.awaitUp();

        store.world.runFor(Duration.ofSeconds(10));
        assertEquals(1, values(key));
        assertEquals(1, store.annulus(holder).heldHints().records());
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
        assertWaitsFor(Movement.Phase.SWITCHED, ABSENT);
    }

    @Test
    void aJobWaitsForAMemberThatLeaves() {
        start();
        store.node(ABSENT).crash();
        store.commit(new RingChange.Leave(store.node(ABSENT).settings().node()));
        store.world.runFor(Duration.ofSeconds(60));
        assertWaitsFor(Movement.Phase.SWITCHED, ABSENT);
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

    @Test
    void aJobWaitsForTwoOwnersOfAMovingArcAndEndsWhenOneReturns() {
        start();
        store.node(3).crash();
        store.node(ABSENT).crash();
        store.commit(new RingChange.Join(newMember()));
        store.world.runFor(Duration.ofSeconds(40));
        assertWaitsFor(Movement.Phase.COPYING, 3, ABSENT);
        store.node(3).restart();
        store.awaitSettled();
    }

    private RingMember newMember() {
        RingMember member = store.add();
        store.awaitUp();
        return member;
    }

    private void assertWaitsFor(Movement.Phase phase, int... nodes) {
        assertEquals(phase, store.ring().movement().orElseThrow().phase());
        String said = store.await(store.topology().jobs()).get(0).explanation();
        IntStream.of(nodes)
                .forEach(node -> assertTrue(said.contains(store.node(node).toString()), said));
    }

    private void start() {
        store = new ScaleWorld(
                SEED,
                5,
                StoreKind.MAP,
                ScaleWorld.with(KeyspaceMode.CAUSAL, new Upkeep(RepairConfig.defaults(), PERIODS, 0)));
    }

    private void restartWithSkew(int node, Duration skew) {
        store.node(node).stop();
        store.node(node).skewWall(skew);
        store.node(node).restart();
        store.awaitUp();
    }

    /** Its marks have the time of the marking node, even if a replaced version is later. */
    private void markAsTheSecondRelease(byte[] key) {
        RecordVersioning format = new RecordVersioning();
        store.world.runFor(Duration.ofSeconds(1));
        byte[] record = store.stored(store.owners(key).get(0), key).orElseThrow();
        Versioned live = format.view(record).siblings().get(0);
        UnaryOperator<Dot> twin = dot -> new Dot(dot.origin() ^ 0x5851f42d4c957f2dL, dot.sequence());
        Floor seen = format.floor(record);
        byte[] looseMarks = format.witness(
                seen.dots().stream()
                        .filter(dot -> !dot.equals(live.dot()))
                        .map(twin)
                        .toList(),
                1);
        byte[] marked = Stream.concat(
                        seen.prefixes().stream()
                                .filter(dot -> !dot.equals(live.dot()))
                                .map(twin),
                        Stream.of(new Dot(0x6d61726b2d617421L, HybridClock.millisOf(live.timestamp()))))
                .map(entry -> format.update(Optional.empty(), new byte[0], new Stamp(entry, 1, 0), Optional.empty()))
                .reduce(format.join(record, looseMarks), format::join);
        assertEquals(1, format.contextSize(format.retired(marked)));
        store.owners(key).forEach(owner -> store.append(owner, key, marked));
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
