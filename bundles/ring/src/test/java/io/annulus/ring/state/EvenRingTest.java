package io.annulus.ring.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.PreferenceList;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.ring.placement.Layout;
import io.annulus.simulator.fake.Seeds;
import io.annulus.spi.storage.CorruptDataException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class EvenRingTest {

    private static final int ROUNDS = 100;

    private static Token startOf(int arc, int arcBits) {
        return new Token(arcBits == 0 ? 0 : (long) arc << (64 - arcBits), 0);
    }

    private static Set<String> racks(List<RingMember> members) {
        return members.stream().map(RingMember::rack).collect(Collectors.toSet());
    }

    private static Set<String> zones(List<RingMember> members) {
        return members.stream().map(RingMember::zone).collect(Collectors.toSet());
    }

    private static List<RingMember> owning(EvenRing ring) {
        return ring.members().stream().filter(member -> member.weight() > 0).toList();
    }

    @Test
    void arcsAreThirtyTwoAMemberOrALittleMore() {
        assertEquals(5, RingBuilder.build(Rings.even(1, 1)).arcBits());
        assertEquals(7, RingBuilder.build(Rings.even(3, 3)).arcBits());
        assertEquals(7, RingBuilder.build(Rings.even(4, 4)).arcBits());
        assertEquals(8, RingBuilder.build(Rings.even(5, 5)).arcBits());
        assertEquals(15, RingBuilder.build(Rings.even(1000, 8)).arcBits());
    }

    @Test
    void membersOwnArcsWhereTheyHaveAWeight() {
        Random random = new Random(Seeds.seed());
        for (int round = 0; round < ROUNDS; round++) {
            EvenRing ring = Rings.ring(Rings.random(random));
            int total = 0;
            for (RingMember member : ring.members()) {
                int owned = (int) IntStream.range(0, 1 << ring.arcBits())
                        .filter(arc -> ring.ownerOf(arc).equals(member))
                        .count();
                assertEquals(member.weight() > 0, owned > 0, member::toString);
                total += owned;
            }
            assertEquals(1 << ring.arcBits(), total);
        }
    }

    @Test
    void copiesLieInDistinctRacksWhileThereAreRacks() {
        Random random = new Random(Seeds.seed());
        for (int round = 0; round < ROUNDS; round++) {
            EvenRing ring = Rings.ring((Rings.random(random)));
            int racks = racks(owning(ring)).size();
            int copies = 1 + random.nextInt(5);
            for (int i = 0; i < 50; i++) {
                int arc = random.nextInt(1 << ring.arcBits());
                PreferenceList list = Rings.list(ring, startOf(arc, ring.arcBits()), copies);
                assertEquals(
                        Math.min(copies, ring.owningMembers()), list.owners().size());
                assertEquals(
                        Math.min(racks, list.owners().size()),
                        racks(list.owners()).size(),
                        list::toString);
            }
        }
    }

    @Test
    void copiesAndStandInsLieInDistinctZonesWhileThereAreZones() {
        Random random = new Random(Seeds.seed());
        for (int round = 0; round < ROUNDS; round++) {
            EvenRing ring = Rings.ring(Rings.random(random));
            int zones = zones(owning(ring)).size();
            PreferenceList list = Rings.list(ring, new Token(random.nextLong(), 0), 1 + random.nextInt(5));
            assertEquals(
                    Math.min(zones, list.owners().size()), zones(list.owners()).size(), list::toString);
            List<RingMember> first = new ArrayList<>(list.owners());
            int unused = zones - zones(first).size();
            first.addAll(list.standIns().subList(0, unused));
            assertEquals(zones, zones(first).size(), list::toString);
        }
    }

    @Test
    void listsBeginWithTheOwnerAndHoldEveryOwningMemberOnce() {
        Random random = new Random(Seeds.seed());
        for (int round = 0; round < ROUNDS; round++) {
            EvenRing ring = Rings.ring((Rings.random(random)));
            int copies = 1 + random.nextInt(5);
            for (int i = 0; i < 20; i++) {
                int arc = random.nextInt(1 << ring.arcBits());
                PreferenceList list = Rings.list(ring, startOf(arc, ring.arcBits()), copies);
                List<RingMember> all = new ArrayList<>(list.owners());
                all.addAll(list.standIns());
                assertEquals(ring.ownerOf(arc), list.owners().get(0));
                assertEquals(owning(ring).size(), all.size());
                assertEquals(Set.copyOf(owning(ring)), Set.copyOf(all));
            }
        }
    }

    @Test
    void standInsOfUnusedRacksComeFirst() {
        Random random = new Random(Seeds.seed());
        for (int round = 0; round < ROUNDS; round++) {
            EvenRing ring = Rings.ring((Rings.random(random)));
            PreferenceList list = Rings.list(ring, new Token(random.nextLong(), 0), 2);
            Set<String> used = racks(list.owners());
            boolean inUse = false;
            for (RingMember standIn : list.standIns()) {
                assertTrue(!inUse || used.contains(standIn.rack()), list::toString);
                inUse |= used.contains(standIn.rack());
            }
        }
    }

    @Test
    void orderOfTheMembersDoesNotMatter() {
        Random random = new Random(Seeds.seed());
        for (int round = 0; round < 50; round++) {
            List<RingMember> members = new ArrayList<>(Rings.random(random));
            EvenRing ring = Rings.ring((members));
            Collections.shuffle(members, random);
            EvenRing again = Rings.ring((members));
            assertEquals(ring, again);
            assertEquals(ring.hash(), again.hash());
        }
    }

    @Test
    void hashTellsRingsApart() {
        List<RingMember> members = Rings.even(3, 3);
        Set<Long> hashes = new HashSet<>();
        hashes.add(Rings.ring((members)).hash());
        hashes.add(new EvenRing(RingSteps.committed(
                        Rings.ring(members).value(), List.of(new RingChange.Alter(new KeyspaceQuorum("k", 3, 2, 2)))))
                .hash());
        RingMember first = members.get(0);
        for (RingMember changed : List.of(
                new RingMember(first.node(), first.endpoint(), first.storeId() + 1, first.rack(), first.weight()),
                new RingMember(first.node(), first.endpoint(), first.storeId(), "other", first.weight()),
                new RingMember(first.node(), first.endpoint(), first.storeId(), first.rack(), 101))) {
            hashes.add(Rings.ring((List.of(changed, members.get(1), members.get(2))))
                    .hash());
        }

        assertEquals(5, hashes.size());
    }

    @Test
    void neighboursAreOfDistinctRacks() {
        EvenRing ring = Rings.ring((Rings.even(9, 3)));
        int arcs = 1 << ring.arcBits();
        int clashes = 0;
        for (int arc = 0; arc < arcs; arc++) {
            String rack = ring.ownerOf(arc).rack();
            clashes += rack.equals(ring.ownerOf((arc + 1) % arcs).rack()) ? 1 : 0;
        }

        assertTrue(clashes * 50 <= arcs, clashes + " of " + arcs + " arcs lie beside one of their rack");
    }

    @Test
    void everyMemberStandsInWhereTheWalkDoesNotMeetAll() {
        EvenRing ring = Rings.ring(Rings.even(700, 4));
        PreferenceList list = Rings.list(ring, Token.of(new byte[] {1}), 3);

        assertEquals(697, Set.copyOf(list.standIns()).size());
        assertEquals(
                4,
                racks(List.of(
                                list.owners().get(0),
                                list.owners().get(1),
                                list.owners().get(2),
                                list.standIns().get(0)))
                        .size());
    }

    @Test
    void listOfMoreCopiesBeginsWithTheListOfFewer() {
        EvenRing ring = Rings.ring((Rings.even(5, 5)));
        Token token = Token.of(new byte[] {1, 2, 3});

        assertSame(Rings.list(ring, token, 3), Rings.list(ring, token, 3));
        assertEquals(
                Rings.list(ring, token, 3).owners(),
                Rings.list(ring, token, 5).owners().subList(0, 3));
        assertEquals(Rings.list(ring, token, 5), Rings.list(ring, token, 16));
    }

    @Test
    void codecKeepsEverything() {
        Random random = new Random(Seeds.seed());
        for (int round = 0; round < Integer.getInteger("annulus.random.rings", 25); round++) {
            RingValue ring = RandomRings.next(random);
            assertEquals(ring, RingCodec.decode(RingCodec.encode(ring)));
            assertEquals(ring, RingCodec.decode(RingCodec.encodeForTransfer(ring)));
        }
    }

    @Test
    void damagedRingIsRefused() {
        byte[] bytes = RingCodec.encode(Rings.ring(Rings.even(2, 2)).value());
        for (int bit = 0; bit < bytes.length * 8; bit++) {
            byte[] bad = bytes.clone();
            bad[bit / 8] ^= (byte) (1 << bit % 8);
            assertThrows(CorruptDataException.class, () -> RingCodec.decode(bad), "bit " + bit);
        }
        assertNotEquals(0, bytes.length);
    }

    @Test
    void ringOfNoWeightIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> RingBuilder.build(List.of(Rings.member(1, "r", 0))));
    }

    @Test
    void membersOutOfOrderAreRefused() {
        Layout ring = RingBuilder.build(Rings.even(2, 2));
        List<RingMember> turned = List.of(ring.members().get(1), ring.members().get(0));

        assertThrows(
                IllegalArgumentException.class, () -> new Layout(ring.arcBits(), turned, ring.owners(), List.of()));
    }
}
