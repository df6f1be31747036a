package io.annulus.itests.simulation;

import static io.annulus.itests.simulation.LinkedRings.KEYSPACE;
import static io.annulus.itests.simulation.LinkedRings.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.DoubtReport;
import io.annulus.api.region.RegionLink.Direction;
import io.annulus.api.ring.RingChange;
import io.annulus.api.runtime.Completion;
import io.annulus.itests.simulation.LinkedRings.Region;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A region that only receives a keyspace must not keep, in silence, what its sender no longer has. */
class RegionCopyTest {
    private static final String STRAY = "so the copy in region west may hold what the home does not";

    private final LinkedRings rings = new LinkedRings();
    private Region east;
    private Region west;

    @Test
    void acceptingOldDataDoesNotCoverACopyThatHasMissedAPurge() {
        link(1, true);
        east.detach(west);
        east.purge("gone");
        east.accept(east.linkTo(west).with(Direction.SEND));
        west.accept(west.linkTo(east).with(Direction.RECEIVE));

        assertHas(west.failToCatchUp(east), STRAY);
        assertHas(west.status(east).problem(), STRAY);
        assertRefillRemoves("gone");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPurgeOfItsOwnDoesNotHideThatARegionHasMissedOne(boolean isLinearizable) {
        link(1, isLinearizable);
        east.put("shared", "salt");
        rings.until(() -> east.node(0).clock().millis() % 1_000 < 100);
        east.delete("shared");
        rings.until(() -> west.get("shared").isEmpty() && east.status(west).lagBytes() == 0);
        west.detach(east);
        east.detach(west);
        // Both deletes fall into one step of the time of purge, which is a second here.
        east.purge("gone");
        rings.until(() -> west.hasPurged("shared"));
        rings.link(east, west, Direction.SEND);

        assertHas(west.failToCatchUp(east), "has deleted and purged");
        assertRefillRemoves("gone");
    }

    @Test
    void anEmptyCopyFollowsAHomeThatHasPurgedUnderAClockThatWasAhead() {
        link(1, true);
        east.detach(west);
        east.node(0).skewWall(Duration.ofHours(5));
        east.purge("gone");
        east.node(0).skewWall(Duration.ZERO);
        rings.seconds(5);
        east.accept(east.linkTo(west).with(Direction.SEND));
        assertRefillRemoves("gone");
        rings.seconds(10);

        east.detach(west);
        east.purge("kept");
        east.accept(east.linkTo(west).with(Direction.SEND));

        assertHas(west.failToCatchUp(east), STRAY);
    }

    @Test
    void aCopyThatHasMissedNoPurgeReturnsAndPurgesWithItsHome() {
        link(1, true);
        east.put("early", "salt");
        east.purge("early");
        west.detach(east);
        east.detach(west);
        east.delete("gone");
        rings.link(east, west, Direction.SEND);
        east.purge("gone");

        west.catchUp(east);
        assertEquals(List.of(Set.of(), Set.of("milk")), List.of(west.get("gone"), west.get("kept")));
    }

    @Test
    void aCopyDoesNotFollowAHomeThatHasAcceptedALoss() {
        link(3, true);
        String lost = east.key(owners -> owners.isOwner(east.id(2)));
        east.put(lost, "salt");
        west.catchUp(east);
        east.node(2).crash();
        rings.until(() -> east.annulus().status().membersUp() == 2);
        east.commit(new RingChange.Remove(east.id(2)));
        rings.until(() ->
                east.ring().members().size() == 2 && east.ring().movement().isEmpty());
        CompletableFuture<DoubtReport> accepted = new CompletableFuture<>();
        east.nodes.get(0).repairs().ifPresent(repairs -> east.node(0)
                .run(() -> repairs.acceptLoss(Completion.of(accepted::complete, accepted::completeExceptionally))));
        rings.await(accepted);
        rings.seconds(3);

        assertHas(west.status(east).problem(), STRAY);
        assertEquals(List.of(Set.of(), Set.of("salt")), List.of(east.get(lost), west.get(lost)));
    }

    private void link(int homeNodes, boolean isLinearizable) {
        KeyspaceSettings settings = isLinearizable
                ? KeyspaceSettings.ofLinearizable(KEYSPACE, 1)
                : KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, 1);
        east = rings.region("east", homeNodes, 0, settings);
        west = rings.region("west", 1, 0, settings);
        rings.link(east, west, Direction.SEND);
        east.put("gone", "tea");
        east.put("kept", "milk");
        west.catchUp(east);
    }

    private void assertRefillRemoves(String key) {
        west.detach(east);
        rings.await(west.annulus().truncate(KEYSPACE));
        west.add(west.linkTo(east).with(Direction.RECEIVE));
        west.catchUp(east);
        assertEquals(List.of(Set.of(), Set.of("milk")), List.of(west.get(key), west.get("kept")));
    }
}
