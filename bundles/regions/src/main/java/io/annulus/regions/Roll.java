package io.annulus.regions;

import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.spi.region.Links.Link;
import io.annulus.support.loop.Steps;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The incarnations of the members that are up. A region can lose what it has confirmed only if a member stops or starts, and no stored value can
 * prove that it has not, because a restore rolls that back too. So a confirmation holds only under the {@linkplain #idOf id} with which it was given.
 * For a member that runs the second release, the generation in gossip stands in for the incarnation; it can repeat after a restore. Owned by the event loop.
 */
final class Roll {
    /** An incarnation, and what gossip said of the member when it was asked. */
    private record Answer(long incarnation, long generation) {}

    private final RegionsEnvironment environment;
    private final Members members;
    private final long incarnation;
    private final Map<NodeId, Answer> answers = new HashMap<>();
    private final Set<NodeId> asking = new HashSet<>();
    private long mark;

    Roll(RegionsEnvironment environment, Members members) {
        this.environment = environment;
        this.members = members;
        this.incarnation = environment.runtime().random().nextLong();
    }

    long incarnation() {
        return incarnation;
    }

    /** The id of this region's side of a link. It changes with the roll, and when an operator changes the link. Never 0. */
    long idOf(Link link) {
        return hash(link.id() + " " + link.syncs() + " " + mark) | 1;
    }

    /** Asks the members of which gossip reports a new start. */
    void tick() {
        for (RingMember member : up()) {
            Answer known = answers.get(member.node());
            if ((known == null || known.generation() != generationOf(member)) && asking.add(member.node())) {
                ask(member, () -> asking.remove(member.node()));
            }
        }
        update();
    }

    /** A member that starts calls the roll. After a restore that is the only sign of it, because its generation in gossip can repeat. */
    void calledBy(NodeId member, long itsIncarnation) {
        if (answers.containsKey(member) && answers.get(member).incarnation() != itsIncarnation) {
            answers.remove(member);
        }
    }

    /** Asks all members now, because gossip takes a moment. */
    void call(Runnable then) {
        Steps open = new Steps();
        up().forEach(member -> ask(member, open.add()));
        open.then(() -> {
            update();
            then.run();
        });
    }

    private void ask(RingMember member, Runnable ended) {
        long generation = generationOf(member);
        members.askIncarnation(member, incarnation, generation, answer -> {
            answer.ifPresent(found -> answers.put(member.node(), new Answer(found, generation)));
            ended.run();
        });
    }

    private void update() {
        List<RingMember> up = up();
        answers.keySet().retainAll(up.stream().map(RingMember::node).collect(Collectors.toSet()));
        mark = environment.ring().map(Ring::settledEpoch).orElse(0L);
        for (RingMember member : up) {
            long generation = generationOf(member);
            long life = Optional.ofNullable(answers.get(member.node()))
                    .filter(known -> known.generation() == generation)
                    .map(Answer::incarnation)
                    .orElse(generation);
            mark += hash(member.node() + " " + life);
        }
    }

    private List<RingMember> up() {
        return environment.ring().map(Ring::members).orElse(List.of()).stream()
                .filter(environment::isReachable)
                .toList();
    }

    private long generationOf(RingMember member) {
        return environment
                .membership()
                .member(member.node())
                .map(MemberView::member)
                .map(Member::generation)
                .orElse(0L);
    }

    private static long hash(String text) {
        return Token.of(Terms.bytes(text)).high();
    }
}
