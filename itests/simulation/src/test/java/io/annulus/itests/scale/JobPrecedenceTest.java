package io.annulus.itests.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.message.Verb;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingMember;
import io.annulus.itests.simulation.StoreKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Replacements go before a running job, and changes of other arcs run beside it. */
class JobPrecedenceTest {
    private static final long SEED = Long.getLong("annulus.seed", 1);
    private static final int KEYS = 2_000;
    private static final long SLOW = 1_024;

    private ScaleWorld store;

    @Test
    void aReplacementFinishesFirstAndTheJoinResumesWithItsIdAndThrottle() {
        RingJob join = slowJoin(5);
        RingMember successor = store.add();
        store.node(3).die();
        store.awaitUp();

        RingJob replacement =
                store.commit(new RingChange.Replace(store.node(3).settings().node(), successor));

        assertEquals(RingJob.State.COPYING, replacement.state());
        assertEquals(RingJob.State.WAITING, job(join).state());
        assertTrue(store.until(Duration.ofMinutes(1), () -> job(replacement).state() == RingJob.State.DONE));
        assertTrue(store.until(Duration.ofMinutes(1), () -> job(join).state() == RingJob.State.COPYING));
        assertEquals(SLOW, job(join).bytesPerSecond());
        finish(join, 6);
    }

    @Test
    void aSecondJoinInALargeRingStreamsAtOnce() {
        RingJob join = slowJoin(24);
        RingMember second = store.add();
        store.awaitUp();

        RingJob both = store.commit(new RingChange.Join(second));

        assertEquals(join.id(), both.id());
        assertEquals(2, both.changes().size());
        assertTrue(store.until(
                Duration.ofMinutes(1),
                () -> job(join).progress().stream()
                                .filter(node -> node.bytes() > 0)
                                .count()
                        >= 2));
        finish(join, 26);
    }

    @Test
    void aSecondJoinInASmallRingWaits() {
        slowJoin(3);
        RingMember second = store.add();
        store.awaitUp();

        assertEquals(
                RingJob.State.WAITING, store.commit(new RingChange.Join(second)).state());
    }

    private RingJob slowJoin(int nodes) {
        store = new ScaleWorld(
                SEED, nodes, StoreKind.MAP, ScaleWorld.configured(KeyspaceMode.LAST_WRITE_WINS, Map.of()));
        store.world.runFor(Duration.ofSeconds(3));
        store.each(KEYS, i -> store.keyspace(0).put(ScaleWorld.key(i), ScaleWorld.value(i, 2_000)));
        RingMember joining = store.add();
        store.awaitUp();
        store.world.network().deliverOnly((from, message) -> message.verb() != Verb.COPY_REQUEST);
        RingJob job = store.await(store.topology()
                .throttle(store.commit(new RingChange.Join(joining)).id(), SLOW));
        store.world.network().deliverOnly((from, message) -> true);
        return job;
    }

    private void finish(RingJob join, int members) {
        store.await(store.topology().throttle(join.id(), 1 << 24));
        assertTrue(store.until(Duration.ofMinutes(2), () -> job(join).state() == RingJob.State.DONE));
        store.awaitSettled();
        assertEquals(members, store.ring().members().size());
        for (int i = 0; i < KEYS; i++) {
            byte[] key = ScaleWorld.key(i);
            assertTrue(store.owners(key).stream().allMatch(owner -> store.holds(owner, key)), "key " + i);
        }
    }

    private RingJob job(RingJob earlier) {
        List<RingJob> same = store.await(store.topology().jobs()).stream()
                .filter(job -> job.id() == earlier.id())
                .toList();
        assertEquals(1, same.size(), same.toString());
        return same.get(0);
    }
}
