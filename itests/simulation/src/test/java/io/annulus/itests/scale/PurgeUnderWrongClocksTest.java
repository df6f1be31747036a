package io.annulus.itests.scale;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.testkit.wiring.Upkeep;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A ring purges while its clocks are a day ahead. Once they are right, the deleted values on node {@link #X} look young. */
class PurgeUnderWrongClocksTest {
    private static final long SEED = Long.getLong("annulus.seed", 1);
    private static final TombstoneConfig PERIODS = new TombstoneConfig(1_200_000, 6_000, 600_000);
    private static final int X = 2;
    private static final List<Integer> OTHERS = List.of(0, 1, 3);
    private static final List<byte[]> KEYS =
            LongStream.range(0, 20).mapToObj(ScaleWorld::key).toList();

    private ScaleWorld store;
    private RingMember member;
    private WriteOptions deleting;

    @ParameterizedTest
    @EnumSource(names = {"CAUSAL", "LAST_WRITE_WINS"})
    void aRemovedNodeJoinsAgainWithoutTheDeletedValues(KeyspaceMode mode) {
        startAndCutOff(mode);
        List<byte[]> owned = keysWhere(true);
        remove();
        purgeAndHeal(owned);

        await(() -> store.annulus(X).ring().standing() == Standing.CLIENT);
        store.change(new RingChange.Join(member));
        store.world.runFor(Duration.ofSeconds(5));

        owned.forEach(key -> assertEquals(List.of(), read(key)));
        assertTrue(store.annulus(X).heldHints().records() >= owned.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHintIsHeldAlthoughItLooksYoung(boolean isRemoved) {
        startAndCutOff(KeyspaceMode.LAST_WRITE_WINS);
        byte[] key = keysWhere(false).get(0);
        store.await(store.keyspace(X)
                .put(key, "hinted".getBytes(UTF_8), WriteOptions.acks(1).withSloppy(true)));
        if (isRemoved) {
            remove();
        }
        purgeAndHeal(List.of(key));
        store.world.runFor(Duration.ofSeconds(15));

        assertEquals(List.of(), read(key));
        assertTrue(store.annulus(X).heldHints().records() > 0);

        store.await(store.keyspace(0).put(key, "new".getBytes(UTF_8), WriteOptions.all()));
        assertEquals(List.of("new"), read(key));
    }

    private void startAndCutOff(KeyspaceMode mode) {
        deleting = mode == KeyspaceMode.CAUSAL ? WriteOptions.overwriting() : WriteOptions.defaults();
        List<KeyspaceSettings> settings = List.of(KeyspaceSettings.of(ScaleWorld.KEYSPACE, mode, 3));
        Upkeep upkeep = new Upkeep(RepairConfig.defaults(), PERIODS, 0);
        store = new ScaleWorld(
                SEED, 4, StoreKind.MAP, node -> new SimulatedAnnulus(node, settings, Seams.NONE, upkeep));
        store.world.runFor(Duration.ofSeconds(3));
        KEYS.forEach(key -> store.await(store.keyspace(0).put(key, "old".getBytes(UTF_8), WriteOptions.all())));
        NodeId id = store.node(X).settings().node();
        member = store.ring().members().stream()
                .filter(each -> each.node().equals(id))
                .findAny()
                .orElseThrow();
        store.world.network().isolate(store.node(X));
        store.world.runFor(Duration.ofSeconds(5));
    }

    private void remove() {
        store.commit(new RingChange.Remove(member.node()));
        await(() ->
                store.ring().members().size() == 3 && store.ring().movement().isEmpty());
    }

    private void purgeAndHeal(List<byte[]> keys) {
        keys.forEach(key -> store.await(store.keyspace(0).delete(key, deleting)));
        OTHERS.forEach(i -> store.node(i).skewWall(Duration.ofDays(1)));
        keys.forEach(key -> await(() -> store.owners(key).stream().noneMatch(owner -> store.holds(owner, key))));
        OTHERS.forEach(i -> store.node(i).skewWall(Duration.ZERO));
        await(() -> OTHERS.stream()
                .map(store::node)
                .allMatch(node -> node.clock().isTrusted()
                        && Math.abs(node.clock().millis() - node.time().wallMillis()) < 1_000));
        store.world.network().heal();
    }

    private List<byte[]> keysWhere(boolean isOwnedByX) {
        List<byte[]> keys = KEYS.stream()
                .filter(key -> store.owners(key).contains(X) == isOwnedByX)
                .toList();
        assertTrue(keys.size() > 1, "too few keys for the scenario");
        return keys;
    }

    private List<String> read(byte[] key) {
        return store.await(store.keyspace(0).get(key, ReadOptions.all())).values().stream()
                .map(value -> new String(value, UTF_8))
                .toList();
    }

    private void await(BooleanSupplier condition) {
        assertTrue(store.until(Duration.ofMinutes(5), condition), "seed " + SEED);
    }
}
