package io.annulus.itests.scenario.expiry;

import static io.annulus.itests.scenario.expiry.ExpiringRings.DEAD_SECONDS;
import static io.annulus.itests.scenario.expiry.ExpiringRings.DECIDED;
import static io.annulus.itests.scenario.expiry.ExpiringRings.LATEST;
import static io.annulus.itests.scenario.expiry.ExpiringRings.TTL_MILLIS;
import static io.annulus.itests.scenario.expiry.ExpiringRings.countKeys;
import static io.annulus.itests.scenario.expiry.ExpiringRings.limited;
import static io.annulus.itests.scenario.expiry.ExpiringRings.ordinary;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Expiry;
import io.annulus.api.Keyspace;
import io.annulus.api.LimitExceededException;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Records;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.support.config.HistoryCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a keyspace with a greatest TTL refuses, and when that setting may be given or changed. */
@Tag("slow")
class GreatestTtlRulesTest {
    private static final String SETTING = "maxTtlMillis";
    private static final String FILE = "annulus.keyspace-default/";
    private static final byte[] KEY = bytes("session");

    @ParameterizedTest
    @ValueSource(strings = {LATEST, DECIDED})
    void writesGetTheGreatestTtlAndNoLongerOne(String mode) {
        SimulatedRing ring = limited(3, mode).start();
        Keyspace keyspace = ring.keyspace(1);
        ring.put(1, KEY, "kept", WriteOptions.defaults());
        Instant now = ring.await(keyspace.confirmedTime());
        WriteOptions longer = WriteOptions.defaults().withTtlMillis(TTL_MILLIS + 1);

        for (CompletionStage<WriteResult> write : List.of(
                keyspace.put(KEY, KEY, longer),
                keyspace.update(KEY, old -> Optional.of(KEY), ReadOptions.defaults(), longer),
                keyspace.withExpiry(Expiry.never()).put(KEY, KEY),
                keyspace.withExpiry(Expiry.at(now.plusMillis(2 * TTL_MILLIS))).put(KEY, KEY))) {
            assertHas(
                    assertInstanceOf(LimitExceededException.class, ring.failure(write))
                            .getMessage(),
                    "maxTtlMillis = 60000");
        }

        assertEquals("kept", ring.get(2, "session"));
        ring.seconds(50);
        ring.await(keyspace.withExpiry(Expiry.keep()).update(KEY, old -> Optional.of(KEY)));
        Instant expiry = ring.await(keyspace.getTimed(KEY, ReadOptions.defaults()))
                .expiry()
                .orElseThrow();
        assertEquals(TTL_MILLIS, Duration.between(now, expiry).toMillis(), 1_000);
        ring.await(keyspace.withExpiry(Expiry.never()).delete(KEY, WriteOptions.defaults()));
    }

    @ParameterizedTest
    @ValueSource(strings = {LATEST, DECIDED})
    void aLateRetryIsNotAppliedAgain(String mode) {
        SimulatedRing ring = limited(1, mode).start();
        ring.seconds(3);
        WriteOptions named = WriteOptions.defaults()
                .withSloppy(false)
                .withWriteId(ring.keyspace(1).newWriteId(KEY));
        WriteResult first = ring.put(1, KEY, "old", named);
        ring.seconds(55);
        assertEquals(first.dot(), ring.put(1, KEY, "old", named).dot());
        ring.await(ring.keyspace(1).delete(KEY, WriteOptions.defaults()));
        ring.seconds(DEAD_SECONDS);

        assertInstanceOf(
                OutcomeUnknownException.class, ring.failure(ring.keyspace(1).put(KEY, bytes("old"), named)));
        assertEquals(
                WriteFate.UNKNOWN,
                ring.await(ring.keyspace(1).outcome(KEY, named.writeId().orElseThrow())));
        assertEquals(List.of(), ring.read(1, KEY, ReadOptions.defaults()));
    }

    @ParameterizedTest
    @CsvSource({LATEST + ",0", LATEST + ",600000", DECIDED + ",0", DECIDED + ",600000"})
    void anImportOfALongerLivedValueIsRefused(String mode, long ttlMillis) {
        SimulatedRing source = ordinary(1, mode).start();
        source.put(1, KEY, "old", WriteOptions.defaults().withTtlMillis(ttlMillis));
        StoredRecord record = recordIn(source);
        SimulatedRing ring = limited(1, mode).start();
        Records target = ring.keyspace(1).records();

        assertHas(ring.await(target.refusalOfJoin(record)).orElseThrow(), SETTING);
        assertHas(target.refusalOfOverwrite(record).orElseThrow(), SETTING);
        assertThrows(
                LimitExceededException.class,
                ring.await(target.join(List.of(Map.entry(KEY, record.record()))))
                        .get(0)::orElseThrow);
        assertThrows(
                LimitExceededException.class,
                ring.await(target.overwrite(List.of(record))).get(0)::orElseThrow);
        assertEquals(0, countKeys(ring, Cursor.start()));
    }

    @ParameterizedTest
    @ValueSource(strings = {LATEST, DECIDED})
    void itIsSetLoweredAndRemovedOnlyWhileTheKeyspaceIsEmpty(String mode) {
        SimulatedRing ring = SimulatedRing.of(3).keyspaces().using("default").start();
        ring.await(ring.annulus(1).createKeyspace("default", Map.of("mode", mode)));
        for (String next : List.of("60000", "5000", "0")) {
            ring.put(1, KEY, "old", WriteOptions.defaults());
            assertHas(ring.refusal(change(ring, next)), "empty keyspace");
            ring.await(ring.annulus(1).truncate("default"));

            ring.await(change(ring, next));
            ring.await(ring.annulus(2).createKeyspace("default", Map.of("mode", mode)));

            assertInForce(ring, next);
        }
    }

    /** An earlier release recorded no definition, and the file was away during the upgrade. */
    @Test
    void aFirstDefinitionDoesNotLimitOlderRecords() {
        SimulatedRing ring = ordinary(1, LATEST).start();
        ring.await(ring.keyspace(1).delete(KEY, WriteOptions.defaults()));
        ring.edit(1, "annulus.keyspace-other/mode=causal");
        ring.seconds(5);
        ring.<String>call(
                1,
                done -> ring.node(1)
                        .storage()
                        .system()
                        .write("keyspace-settings", HistoryCodec.encode(Map.of()), done));
        ring.stopAtLevel(2);
        ring.node(1).restart();
        ring.seconds(20);
        assertTrue(Definitions.areAgreed(ring.ring(1)));
        assertEquals(Optional.empty(), AgreedValues.of(ring.ring(1)).get("definition/default"));

        ring.edit(1, FILE + "mode=" + LATEST, FILE + SETTING + "=1000");
        ring.seconds(DEAD_SECONDS);

        assertInForce(ring, "0");
        assertTrue(ring.holds(1, KEY));
    }

    @Test
    void itOutlastsARestartAndComesBackWithTheFileOfADroppedKeyspace() {
        SimulatedRing ring = limited(3, LATEST).start();
        ring.put(1, KEY, "old", WriteOptions.all());
        ring.powerCycleAll();
        assertInForce(ring, "60000");

        ring.await(ring.annulus(1).dropKeyspace("default"));
        ring.stopAndStart(2);
        ring.seconds(5);
        ring.await(ring.annulus(1).reuseKeyspace("default"));
        ring.awaitSteady();

        assertInForce(ring, "60000");
    }

    @Test
    void editedFilesWaitForAnEmptyKeyspace() {
        SimulatedRing ring = ordinary(2, LATEST).start();
        ring.await(ring.keyspace(1).delete(KEY, WriteOptions.defaults()));
        ring.all().forEach(node -> ring.edit(node, FILE + "mode=" + LATEST, FILE + SETTING + "=1000"));
        ring.seconds(DEAD_SECONDS);
        assertInForce(ring, "0");
        assertTrue(ring.holds(1, KEY));
        assertHas(ring.annulus(1).diagnose().toString(), SETTING);

        ring.await(ring.annulus(1).truncate("default"));
        ring.seconds(10);

        assertInForce(ring, "1000");
    }

    @ParameterizedTest
    @CsvSource({"causal,1000,0,needs mode", LATEST + ",1000,1001,is more than maxTtlMillis", LATEST + ",-1,0,-1"})
    void aDefinitionThatCannotHoldIsRefused(String mode, String limit, String usual, String reason) {
        SimulatedRing ring = SimulatedRing.of(1).start();
        Map<String, String> settings = Map.of("mode", mode, SETTING, limit, "defaultTtlMillis", usual);

        assertHas(
                assertThrows(
                                IllegalArgumentException.class,
                                () -> ring.annulus(1).createKeyspace("other", settings))
                        .getMessage(),
                reason);
    }

    @Test
    void linkedRegionsNeedTheSameValueAndKeepIt() {
        SimulatedRegions world = new SimulatedRegions();
        SimulatedRegion east = world.region("east", limited(1, LATEST));
        SimulatedRegion west = world.region("west", ordinary(1, LATEST));
        world.link(east, west);
        west.put("session", "eternal");
        world.seconds(10);

        assertHas(west.status(east).problem(), SETTING);
        assertEquals(Set.of(), east.get("session"));
        assertHas(east.refusal(change(east, "0")), "links");
        assertHas(east.refusal(change(east, "600000")), "links");
    }

    private static StoredRecord recordIn(SimulatedRing ring) {
        return ring.keyspace(1).records().open(KEY, ring.table(1).read(KEY).orElseThrow());
    }

    private static CompletionStage<?> change(SimulatedRing ring, String millis) {
        return ring.annulus(1).changeKeyspace("default", Map.of(SETTING, millis));
    }

    private static void assertInForce(SimulatedRing ring, String millis) {
        ring.all()
                .forEach(node -> assertEquals(
                        millis, ring.keyspace(node).records().configuration().get(SETTING)));
    }

    private static void assertHas(String text, String part) {
        assertTrue(text.contains(part), text);
    }
}
