package io.annulus.itests.scenario.ring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import io.annulus.api.ring.Token;
import io.annulus.spi.message.CopyRequest;
import io.annulus.spi.message.HandoverRequest;
import io.annulus.spi.ring.FeatureLevel;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The requests of a job follow its data, and not the product of its keyspaces and arcs. The property {@code annulus.keyspaces} sets their number. */
class ManyKeyspacesTest {

    private static final int KEYSPACES = Integer.getInteger("annulus.keyspaces", 8);
    private static final int KEYS = 20 * KEYSPACES;

    /** For each keyspace and pair of nodes: a request, and one more for hashes or after a refusal. */
    private static final int REQUESTS_PER_PAIR = 2;

    private final List<KeyspaceSettings> keyspaces = IntStream.range(0, KEYSPACES)
            .mapToObj(i -> KeyspaceSettings.of("cache" + i, KeyspaceMode.CAUSAL, 3))
            .toList();
    private Deployment app;
    private int copies;
    private int handovers;

    @Test
    void aJoinALeaveAndARemovalTakeFewRequests() {
        fill(FeatureLevel.highest());

        app.scaleTo(5);
        assertRequests("the join", 4, 4 * 4);

        app.scaleTo(4);
        assertRequests("the leave", 4 * 4, 4);

        app.kill(app.instances.get(0));
        app.awaitOwners(3);
        assertRequests("the removal", 3 * 2, 0);
    }

    @Test
    void belowLevelFiveAHandoverHasNoGaps() {
        fill(FeatureLevel.FOURTH);

        app.scaleTo(5);

        awaitExactlyOwned();
        assertTrue(handovers > KEYS / 2, handovers + " handovers");
    }

    private void fill(int level) {
        app = new Deployment(Deployment.disposable()
                .featureLevel(level)
                .set("disposable.members", 4)
                .keyspaces(keyspaces.toArray(KeyspaceSettings[]::new)));
        app.scaleTo(4);
        app.ring.each(
                KEYS,
                i -> app.ring
                        .at(1)
                        .keyspace(keyspaceOf(i).name())
                        .orElseThrow()
                        .put(key(i), key(i), WriteOptions.all()));
        app.ring.world.network().deliverOnly((from, message) -> {
            copies += message instanceof CopyRequest ? 1 : 0;
            handovers += message instanceof HandoverRequest ? 1 : 0;
            return true;
        });
    }

    /** Takes the numbers of the pairs of nodes between which data moves. */
    private void assertRequests(String job, int streaming, int handingOver) {
        awaitExactlyOwned();
        assertTrue(
                copies <= REQUESTS_PER_PAIR * (streaming + handingOver) * KEYSPACES
                        && handovers <= REQUESTS_PER_PAIR * handingOver * KEYSPACES,
                copies + " copy requests and " + handovers + " handovers for " + job);
        copies = 0;
        handovers = 0;
    }

    private void awaitExactlyOwned() {
        app.ring.untilAll(
                "each node to store only and all its keys",
                node -> IntStream.range(0, KEYS).allMatch(i -> {
                    Token token = Token.of(key(i));
                    boolean isOwner =
                            app.ring.ring(node).replicas(token, keyspaceOf(i)).takesWrites(app.ring.id(node));
                    return isOwner
                            == app.ring.node(node).disk().synced(keyspaceOf(i).name(), token, key(i)).length > 0;
                }));
    }

    private KeyspaceSettings keyspaceOf(long key) {
        return keyspaces.get((int) (key % KEYSPACES));
    }

    private static byte[] key(long number) {
        return ("key" + number).getBytes(UTF_8);
    }
}
