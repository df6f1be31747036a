package io.annulus.itests.scale;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.AnnulusException;
import io.annulus.api.Expected;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Singleton;
import io.annulus.api.WriteOptions;
import io.annulus.api.message.Verb;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** A linearizable keyspace on whole nodes during a join and with a wrong clock. */
class LinearizableEventsTest {
    private static final int KEYS = 200;
    private static final byte[] VALUE = {1};

    @Test
    void keysThatMoveToAJoiningNodeStayAvailableWhileItCopies() {
        ScaleWorld store = start(2);
        store.each(KEYS, i -> store.keyspace(0).put(ScaleWorld.key(i), VALUE));
        RingMember joining = store.add();
        store.awaitUp();
        store.world.network().deliverOnly((from, message) -> message.verb() != Verb.COPY_REQUEST);
        store.commit(new RingChange.Join(joining));
        store.world.runFor(Duration.ofSeconds(3));

        for (int i = 0; i < KEYS; i++) {
            assertTrue(store.await(
                            store.keyspace(1).compareAndSet(ScaleWorld.key(i), Expected.value(VALUE), new byte[] {2}))
                    .applied());
        }

        assertTrue(store.ring().movement().isPresent());
        store.world.network().deliverOnly((from, message) -> true);
        store.awaitSettled();
        for (int i = 0; i < KEYS; i++) {
            assertArrayEquals(
                    new byte[] {2},
                    store.await(store.keyspace(3).get(ScaleWorld.key(i)))
                            .value()
                            .orElseThrow());
        }
    }

    @Test
    void aNodeThatStartsWithItsClockAheadDoesNotExpireValuesForTheOthers() {
        ScaleWorld store = start(3);
        byte[] key = ScaleWorld.key(1);
        store.await(store.keyspace(0).put(key, VALUE, WriteOptions.defaults().withTtlMillis(600_000)));
        store.node(2).stop();
        store.node(2).skewWall(Duration.ofHours(1));
        store.node(2).restart();
        store.awaitUp();

        Throwable failure = store.await(store.keyspace(2).get(key).handle((result, cause) -> cause));

        assertEquals(
                AnnulusException.Effect.NOT_APPLIED,
                assertInstanceOf(
                                AnnulusException.class,
                                failure instanceof CompletionException ? failure.getCause() : failure)
                        .effect());
        assertFalse(store.await(store.keyspace(0).putIfAbsent(key, VALUE)).applied());
    }

    @Test
    void aSingletonStartsAfterADrainIsUndone() {
        ScaleWorld store = start(3);
        List<Long> tokens = new ArrayList<>();
        store.await(store.annulus(0).drain(5_000));
        store.keyspace(0).leases().run("job", "test", Duration.ofSeconds(10), new Singleton() {
            @Override
            public void start(long token) {
                tokens.add(token);
            }

            @Override
            public void stop() {
                tokens.clear();
            }
        });
        store.world.runFor(Duration.ofSeconds(3));
        assertEquals(List.of(), tokens);

        store.annulus(0).undoDrain();
        store.world.runFor(Duration.ofSeconds(3));

        assertEquals(1, tokens.size());
    }

    private static ScaleWorld start(int copies) {
        List<KeyspaceSettings> keyspaces = List.of(KeyspaceSettings.ofLinearizable(ScaleWorld.KEYSPACE, copies));
        ScaleWorld store = new ScaleWorld(
                Long.getLong("annulus.seed", 1),
                3,
                StoreKind.MAP,
                node -> new SimulatedAnnulus(node, keyspaces, Seams.NONE));
        store.world.runFor(Duration.ofSeconds(3));
        return store;
    }
}
