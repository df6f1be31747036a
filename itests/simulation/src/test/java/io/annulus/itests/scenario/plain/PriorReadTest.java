package io.annulus.itests.scenario.plain;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.Context;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.internal.PriorRead;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.message.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** An overwrite takes its caller's read in the place of its own questions. */
class PriorReadTest {
    private static final String KEY = "key";

    private final PlainRing ring = PlainRing.of(4, 1);
    private final SimulatedRing nodes = ring.nodes();

    @Test
    void itAsksNoOwnerThroughAnyNode() {
        nodes.seconds(30);
        List<Verb> questions = new ArrayList<>();
        nodes.world.network().deliverOnly((from, message) -> {
            if (message.verb() == Verb.OUTLINE_QUESTIONS) {
                questions.add(message.verb());
            }
            return true;
        });

        nodes.all().forEach(node -> {
            nodes.await(put(node, "from " + node, ring.read(node, KEY)));
            assertEquals(1, ring.read(node, KEY).values().size());
            assertEquals(Optional.of("from " + node), ring.get(node, KEY));
        });
        assertEquals(List.of(), questions);

        ring.put(1, KEY, "unread");
        assertEquals(List.of(Verb.OUTLINE_QUESTIONS), questions);
    }

    @Test
    void itWinsOverAWriteBetweenItsReadAndItself() {
        ring.put(1, KEY, "first");
        ReadResult read = ring.read(1, KEY);
        ring.put(2, KEY, "between");

        nodes.await(put(1, "last", read));

        assertEquals(Optional.of("last"), ring.get(3, KEY));
    }

    @Test
    void waitingOverwritesShareAWriteWhateverTheyHaveRead() {
        ReadResult absent = ring.read(1, KEY);
        ring.put(1, KEY, "first");
        ReadResult found = ring.read(1, KEY);

        put(1, "running", found);
        CompletionStage<WriteResult> earlier = put(1, "earlier", found);
        CompletionStage<WriteResult> later = put(1, "later", absent);

        assertEquals(nodes.await(earlier).dot(), nodes.await(later).dot());
        assertEquals(Optional.of("later"), ring.get(2, KEY));
    }

    @Test
    void aReadOfOneOwnerIsNotEnough() {
        ring.put(1, KEY, "first");

        assertEquals(Context.CURRENT, PriorRead.contextAfter(nodes.get(1, KEY, ReadOptions.one())));
    }

    @Test
    void aMalformedContextIsRefused() {
        WriteOptions options = WriteOptions.replacing(Context.of(new byte[] {PriorRead.MARK, 1, 2}));

        assertThrows(IllegalArgumentException.class, () -> nodes.keyspace(1).put(bytes(KEY), bytes("x"), options));
    }

    private CompletionStage<WriteResult> put(int node, String value, ReadResult read) {
        return nodes.keyspace(node).put(bytes(KEY), bytes(value), WriteOptions.replacing(PriorRead.contextAfter(read)));
    }
}
