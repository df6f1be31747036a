package io.annulus.itests.scenario.expiry;

import static io.annulus.itests.scenario.expiry.ExpiringRings.DEAD_SECONDS;
import static io.annulus.itests.scenario.expiry.ExpiringRings.DECIDED;
import static io.annulus.itests.scenario.expiry.ExpiringRings.LATEST;
import static io.annulus.itests.scenario.expiry.ExpiringRings.TTL_MILLIS;
import static io.annulus.itests.scenario.expiry.ExpiringRings.limited;
import static io.annulus.itests.scenario.expiry.ExpiringRings.ordinary;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.LimitExceededException;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Records;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.rig.sim.RingSetup;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The greatest TTL of a keyspace with data rises from a minute to an hour. */
@Tag("slow")
class RaisedTtlTest {

    private static final String SETTING = "maxTtlMillis";
    private static final String FILE = "annulus.keyspace-default/";
    private static final String HOUR = "3600000";
    private static final WriteOptions LONG = WriteOptions.defaults().withTtlMillis(3_000_000);
    private static final byte[] KEY = bytes("session");

    private SimulatedRing ring;

    @ParameterizedTest
    @ValueSource(strings = {LATEST, DECIDED})
    void oneEditedFileRaisesItAndOldFilesDoNotLowerIt(String mode) {
        start(limited(3, mode));

        ring.edit(2, FILE + "mode=" + mode, FILE + SETTING + "=" + HOUR);
        ring.until(() -> ring.serves(2));
        ring.put(2, "long", "kept", LONG);
        ring.edit(2, FILE + "mode=" + mode, FILE + SETTING + "=" + TTL_MILLIS);
        ring.awaitSteady();

        assertEquals("old", ring.get(2, "session"));
        ring.seconds(DEAD_SECONDS);
        assertInForce(HOUR);
        assertEquals("kept", ring.get(3, "long"));
        assertEquals(List.of(), ring.read(3, KEY, ReadOptions.defaults()));
        ring.all().forEach(i -> assertEquals(List.of(), ring.annulus(i).diagnose()));
    }

    @Test
    void instancesOfBothVersionsRepeatTheirCreation() {
        Map<String, String> first = Map.of("mode", LATEST, SETTING, "60000", "defaultTtlMillis", "30000");
        Map<String, String> second = Map.of("mode", LATEST, SETTING, HOUR, "defaultTtlMillis", "1800000");
        ring = SimulatedRing.of(3).keyspaces().using("default").start();
        ring.await(ring.annulus(1).createKeyspace("default", first));
        ring.put(1, KEY, "old", WriteOptions.all());

        Stream.of(2, 3)
                .map(i -> ring.annulus(i).createKeyspace("default", second))
                .toList()
                .forEach(ring::await);
        ring.await(ring.annulus(1).createKeyspace("default", first));

        assertInForce(HOUR);
        assertEquals("1800000", ring.keyspace(1).records().configuration().get("defaultTtlMillis"));
        assertEquals("old", ring.get(2, "session"));
    }

    @ParameterizedTest
    @ValueSource(strings = {LATEST, DECIDED})
    void noWriteFailsDuringARaise(String mode) {
        start(limited(3, mode));
        List<CompletionStage<?>> writes = new ArrayList<>();

        CompletableFuture<?> raise = raise().toCompletableFuture();
        while (!raise.isDone()) {
            writes.add(ring.keyspace(2).put(KEY, KEY));
            ring.all().forEach(i -> assertTrue(ring.serves(i)));
            ring.world.runFor(Duration.ofMillis(1));
        }
        writes.add(ring.keyspace(2).put(KEY, KEY, LONG));

        ring.await(raise);
        writes.forEach(ring::await);
    }

    @ParameterizedTest
    @ValueSource(strings = {LATEST, DECIDED})
    void aDeleteOutlastsTheLongValueOfAnAbsentOwner(String mode) {
        start(limited(3, mode));
        ring.await(raise());
        ring.put(1, KEY, "long", LONG);
        ring.seconds(1);
        ring.stop(3);

        ring.await(ring.keyspace(1).delete(KEY, WriteOptions.defaults()));
        ring.seconds(DEAD_SECONDS);

        assertTrue(ring.holds(1, KEY) && ring.holds(2, KEY));
        ring.start(3);
        assertEquals(List.of(), ring.read(3, KEY, ReadOptions.defaults()));
    }

    @ParameterizedTest
    @ValueSource(strings = {LATEST, DECIDED})
    void aLateRetryDoesNotUndoADeleteThatTheLowerLimitHasDropped(String mode) {
        start(limited(1, mode).storage(StoreKind.LSM::useIn));
        WriteOptions named = WriteOptions.defaults()
                .withSloppy(false)
                .withWriteId(ring.keyspace(1).newWriteId(KEY));
        ring.put(1, KEY, "old", named);
        deleteAndRaiseOnceDead();

        assertInstanceOf(
                OutcomeUnknownException.class, ring.failure(ring.keyspace(1).put(KEY, bytes("old"), named)));
        assertEquals(List.of(), ring.read(1, KEY, ReadOptions.defaults()));
    }

    @Test
    void norDoesAnImportUntilTheKeyspaceIsTruncated() {
        SimulatedRing source = ordinary(1, LATEST).start();
        source.put(1, KEY, "old", LONG);
        StoredRecord record =
                source.keyspace(1).records().open(KEY, source.table(1).read(KEY).orElseThrow());
        List<Map.Entry<byte[], byte[]>> export = List.of(Map.entry(KEY, record.record()));
        start(limited(1, LATEST).storage(StoreKind.LSM::useIn));
        deleteAndRaiseOnceDead();
        Records target = ring.keyspace(1).records();

        assertHas(ring.await(target.refusalOfJoin(record)).orElseThrow(), "was raised");
        assertThrows(
                LimitExceededException.class, ring.await(target.join(export)).get(0)::orElseThrow);

        ring.await(ring.annulus(1).truncate("default"));
        ring.await(target.join(export)).get(0).orElseThrow();
        assertEquals("old", ring.get(1, "session"));
    }

    @Test
    void itNeedsEveryMemberAndFeatureLevelFive() {
        start(limited(3, LATEST).featureLevel(4));
        assertHas(ring.refusal(raise()), "kv:upgrade --commit");
        ring.upgrade();
        ring.stop(3);
        assertHas(ring.refusal(raise()), "[n3] did not answer");

        ring.edit(2, FILE + "mode=" + LATEST, FILE + SETTING + "=" + HOUR);
        ring.seconds(10);
        assertTrue(ring.serves(2));
        assertHas(ring.problems(2, "definition").toString(), "rises when all members are up");

        ring.start(3);
        ring.seconds(20);
        assertInForce(HOUR);
        assertEquals(List.of(), ring.problems(2, "definition"));
    }

    private void start(RingSetup setup) {
        ring = setup.start();
        ring.seconds(3);
        ring.put(1, KEY, "old", WriteOptions.defaults());
    }

    /** Another key keeps the keyspace in use, because an empty one would begin a generation. */
    private void deleteAndRaiseOnceDead() {
        ring.await(ring.keyspace(1).delete(KEY, WriteOptions.defaults()));
        ring.seconds(DEAD_SECONDS + 40);
        assertEquals(0, ExpiringRings.storedKeys(ring, 1));
        ring.put(1, "other", "alive", WriteOptions.defaults());

        ring.await(raise());
    }

    private CompletionStage<?> raise() {
        return ring.annulus(1).changeKeyspace("default", Map.of(SETTING, HOUR));
    }

    private void assertInForce(String millis) {
        ring.all()
                .forEach(i -> assertEquals(
                        millis, ring.keyspace(i).records().configuration().get(SETTING)));
    }

    private static void assertHas(String text, String part) {
        assertTrue(text.contains(part), text);
    }
}
