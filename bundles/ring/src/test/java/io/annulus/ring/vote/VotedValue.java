package io.annulus.ring.vote;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * As much of a ring as a vote needs: who is a member, and a label that tells one proposal from another.
 *
 * @param epoch its epoch
 * @param label any word
 * @param members nodes n1, n2, ... at the endpoints that the simulated world gives them
 */
record VotedValue(long epoch, String label, List<RingMember> members) {

    static RingMember member(SimulatedNode node) {
        return member(
                Integer.parseInt(node.settings().node().name().substring(1)),
                node.storage().identity().storeId());
    }

    static RingMember member(int number, long storeId) {
        return new RingMember(
                new NodeId("n" + number), SimulatedWorld.endpoint(number), storeId, "r" + number % 3, 100);
    }

    Electorate electorate() {
        return Electorate.of(members);
    }

    long hash() {
        return Token.of(bytes()).high();
    }

    byte[] bytes() {
        String text = epoch + " " + label + " "
                + members.stream()
                        .map(member -> member.node().name().substring(1) + ":" + member.storeId())
                        .collect(Collectors.joining(","));
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    static VotedValue of(byte[] bytes) {
        String[] parts = new String(bytes, StandardCharsets.US_ASCII).split(" ");
        List<RingMember> members = Arrays.stream(parts[2].split(","))
                .map(text -> text.split(":"))
                .map(pair -> member(Integer.parseInt(pair[0]), Long.parseLong(pair[1])))
                .toList();
        return new VotedValue(Long.parseLong(parts[0]), parts[1], members);
    }
}
