package io.annulus.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.Token;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.fake.Seeds;
import io.annulus.spi.message.CopyReply;
import io.annulus.spi.message.CopyRequest;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.RangeCopy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The new owner gains all quarters of the circle but one, and asks for them together. Each key is on only one source. */
class CopyBatchTest {

    private static final int GAP = 1;

    private final Movers movers = new Movers(Seeds.seed()).defined().start();
    private int requests;
    private int recordsOfTheGap;

    @BeforeEach
    void leaveAGap() {
        List<RangeCopy> ranges =
                new ArrayList<>(Movers.quarters(movers.ring.members().subList(0, 3), 2));
        ranges.remove(GAP);
        movers.ring = movers.ring.joinedBy(movers.ring.members().subList(3, 4), Map.of(Movers.KEYSPACE, ranges));
        movers.world.network().deliverOnly((from, message) -> {
            requests += message instanceof CopyRequest request
                            && request.held().hashes().isEmpty()
                    ? 1
                    : 0;
            if (message instanceof CopyReply reply) {
                reply.entries().forEach(entry -> recordsOfTheGap += isInGap(entry.token()) ? 1 : 0);
            }
            return true;
        });
    }

    @Test
    void littleDataTakesOnePageOfEachSource() {
        fill(30);

        movers.move();

        assertCopied(30);
        assertEquals(3, requests);
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 200, 1_000})
    void theGapNeverTravels(int keys) {
        fill(keys);

        movers.move();

        assertCopied(keys);
        assertEquals(0, recordsOfTheGap);
    }

    /** Without the definition, a source replies as one of the last release does. */
    @Test
    void aSourceThatKnowsNoGapsIsAskedRangeByRange() {
        fill(30);

        movers.move();
        movers.use(movers.nodes.get(1), movers.ring.agreeingOnly(AgreedValues.NONE));

        assertCopied(30);
        assertTrue(recordsOfTheGap > 0);
    }

    private void fill(int keys) {
        for (int i = 0; i < keys; i++) {
            SimulatedNode source = movers.nodes.get(i % 3);
            movers.put(source, "key " + i, i);
        }
        movers.world.runFor(Duration.ofSeconds(1));
    }

    private void assertCopied(int keys) {
        assertTrue(
                movers.runUntilComplete(Duration.ofMinutes(1)),
                () -> movers.progress().toString());
        for (int i = 0; i < keys; i++) {
            String key = "key " + i;
            assertEquals(isInGap(Token.of(Movers.bytes(key))) ? Set.of() : Set.of(i), movers.copied(key), key);
        }
    }

    private static boolean isInGap(Token token) {
        return token.arc(2) == GAP;
    }
}
