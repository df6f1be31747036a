package io.annulus.regions.purge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.message.ForgetRequest;
import io.annulus.api.message.ForgetRequest.Tombstone;
import io.annulus.api.region.RegionLink;
import io.annulus.regions.TestHost;
import io.annulus.regions.TestRegion;
import io.annulus.regions.local.Holdings;
import io.annulus.regions.local.Sums;
import io.annulus.regions.message.Reply;
import io.annulus.regions.message.Reply.Lag;
import io.annulus.regions.message.Request;
import io.annulus.support.scan.Pacer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class PurgeGuestTest {
    private TestRegion east = new TestRegion(RegionLink.Direction.BOTH);
    private final Tombstone first = new Tombstone(new byte[] {1}, 11);
    private final Tombstone second = new Tombstone(new byte[] {2}, 12);
    private final long oldMillis = east.local.wallMillis() - TestHost.KEEP_MILLIS;
    private final List<Reply> replies = new ArrayList<>();
    private Request.Candidates asked = candidates(List.of(first, second), false);

    @Test
    void itAgreesToWhatAllOwnersHoldAndPurgesOnlyWhenTold() {
        east.host.tombstones.add(second);
        confirm(OptionalLong.empty());
        assertEquals(List.of(second), east.host.tombstones);
        east.run(() -> guest().purge(east.link, east.host, asked, replies::add));
        assertEquals(Collections.nCopies(2, new Reply.Purgeable(5, List.of(1L))), replies);
        assertEquals(List.of(), east.host.tombstones);
    }

    @Test
    void aSenderAlsoAgreesWhereNoOwnerHasARecord() {
        east = new TestRegion(RegionLink.Direction.SEND);
        east.allMembersReply(new Reply.Hashes(List.of(Reply.Hashes.ABSENT, Reply.Hashes.ABSENT)));
        east.memberReplies.put(2, new Reply.Hashes(List.of(Reply.Hashes.ABSENT, Reply.Hashes.UNKNOWN)));
        confirm(OptionalLong.empty());
        east.host.tombstones.add(second);
        confirm(OptionalLong.empty());
        assertEquals(List.of(new Reply.Purgeable(5, List.of(0L)), new Reply.Purgeable(5, List.of(0L, 1L))), replies);
    }

    @Test
    void theLeaderMustKeepTombstonesAtLeastAsLong() {
        for (long keepMillis : List.of(0L, TestHost.KEEP_MILLIS + 1)) {
            east.host.keepMillis = keepMillis;
            assertObjects("keeps tombstones for longer");
        }
    }

    @Test
    void theLeaderMustIncludeAllPartners() {
        east.addLink("north", RegionLink.Direction.SEND);
        assertObjects("also shares the keyspace with region north");
    }

    @Test
    void theSecondReleaseCannotLead() {
        asked = candidates(List.of(first), true);
        assertObjects("region west is below feature level 3");
    }

    @Test
    void theNumberOfTombstonesIsLimited() {
        asked = candidates(Collections.nCopies(ForgetRequest.MOST + 1, first), false);
        assertObjects("more than");
    }

    @Test
    void theTimeIsStoredOnlyAfterCatchingUp() {
        confirm(OptionalLong.of(oldMillis));
        east.answer(Request.AskLag.class, new Lag(TestHost.KEEP_MILLIS / 4 + 1, 0));
        east.seconds(6);
        assertRefused("region east has not caught up with region west: it is 5001 ms behind");
        confirm(OptionalLong.of(oldMillis));
        east.answer(Request.AskLag.class, new Lag(TestHost.KEEP_MILLIS / 4, 0));
        assertEquals(oldMillis, east.host.purgedMillis);
        confirm(OptionalLong.of(oldMillis));
        assertEquals(Collections.nCopies(2, new Reply.Purgeable(5, List.of())), replies);
    }

    @Test
    void aTimeThatCannotBeStoredSafelyIsRefused() {
        east.host.isInTouch = false;
        confirm(OptionalLong.of(east.local.wallMillis() - TestHost.KEEP_MILLIS / 2));
        east.answer(Request.AskLag.class, new Lag(0, 0));
        assertRefused("too few of its members reply");
        confirm(OptionalLong.of(east.local.wallMillis() - TestHost.KEEP_MILLIS / 2 + 1));
        assertRefused("clocks of the regions are too far apart");
        east.ring.agreed = east.ring.agreed.with("separated/west/carts", "0");
        confirm(OptionalLong.of(oldMillis));
        assertRefused("since its link was added again");
        east.ring.featureLevel = FeatureLevel.SECOND;
        confirm(OptionalLong.of(oldMillis));
        assertRefused("region east is below feature level 3");
    }

    @Test
    void hintsOrAnotherRingStopThePurge() {
        guest().hints(new Request.CheckHints(5, 3), replies::add);
        assertEquals(TestRegion.DONE, replies.remove(0));
        assertEquals(3, east.local.millisSince(east.host.hintsSinceNanos));
        guest().hints(new Request.CheckHints(4, 0), replies::add);
        assertRefused("its ring has changed");
        east.host.hintHolders.add(east.local.self());
        guest().hints(new Request.CheckHints(5, 0), replies::add);
        assertRefused("may still hold hints");
    }

    private void assertObjects(String why) {
        confirm(OptionalLong.of(oldMillis));
        assertRefused(why);
        east.run(() -> guest().purge(east.link, east.host, asked, replies::add));
        assertRefused(why);
    }

    private void assertRefused(String why) {
        TestRegion.assertHas(replies.remove(0).why(), why);
        assertEquals(0, east.host.purgedMillis);
    }

    private void confirm(OptionalLong millis) {
        east.run(() ->
                guest().confirm(east.link, east.host, new Request.ConfirmTombstones(asked, millis), replies::add));
    }

    private PurgeGuest guest() {
        Sums sums = new Sums(east.local, new Pacer(east.node.loop(), east.node.time(), 1, false));
        return new PurgeGuest(east.local, east.host, new Holdings(east.local, east.members, sums), east.purges);
    }

    private static Request.Candidates candidates(List<Tombstone> tombstones, boolean isSecondRelease) {
        return new Request.Candidates(
                "carts", List.of("west", "east"), 0, TestHost.KEEP_MILLIS, tombstones, isSecondRelease);
    }
}
