package io.annulus.itests.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A linearizable key under a greatest TTL. After a decided put come two rounds, each a put, a delete or a read, which may stay undecided. Each of three
 * owners moves its cutoff and drops its record at its own times. Owners have the fastest time, and proposers the slowest. A read may also find any earlier
 * proposal, as from repair, a late message or a snapshot. Rounds do not overlap; {@link ConsensusModel} covers that.
 */
record DeadBallotModel(Set<Rule> rules) {

    enum Rule {
        /** A step of the cutoff raises the floor to the highest promise. */
        FLOOR,
        /** A round gives an absence its own time. */
        FRESH_ABSENCE,
        /** A value that was accepted again is dated by its expiry. */
        DATE_BY_EXPIRY,
        /** An open promise keeps an accepted record. */
        OPEN_PROMISE,
        /** The cutoff allows for the skew. */
        MARGIN
    }

    /** @param value the number of the round that wrote it, or {@link #ABSENT} */
    record Proposal(int ballot, int value, int expiry, int date) {
        static final Proposal NONE = new Proposal(0, ABSENT, 0, 0);

        Proposal join(Proposal other) {
            return other.ballot > ballot || other.ballot == ballot && other.date > date ? other : this;
        }

        int at(int time) {
            return expiry > time ? value : ABSENT;
        }
    }

    record Owner(int promised, Proposal accepted, int floor, int cutoff) {
        Owner join(int ballot, Proposal proposal) {
            return new Owner(Math.max(promised, ballot), accepted.join(proposal), floor, cutoff);
        }

        int highest() {
            return Math.max(promised, floor);
        }
    }

    /** @param decided the index of the last proposal that a majority has accepted */
    record State(int now, List<Owner> owners, List<Proposal> proposals, int decided) {
        State {
            // The owners are alike, so their order is no part of the state.
            owners = owners.stream()
                    .sorted(Comparator.comparingInt(Owner::hashCode))
                    .toList();
        }

        Owner owner(int index) {
            return owners.get(index % OWNERS);
        }

        State with(int index, Owner owner) {
            return new State(now, List.of(owner, owner(index + 1), owner(index + 2)), proposals, decided);
        }
    }

    private static final int ABSENT = 0;
    private static final int OWNERS = 3;
    private static final int ROUNDS = 3;
    private static final int LIFESPAN = 2;
    private static final int SKEW = 1;
    private static final int LAST_ROUND = 3;
    private static final int END = LAST_ROUND + LIFESPAN;
    private static final int NO_CUTOFF = -1;

    List<State> firsts() {
        Proposal put = new Proposal(1, 1, LIFESPAN, 0);
        Owner holder = new Owner(1, put, 0, NO_CUTOFF);
        return Stream.of(holder, new Owner(0, Proposal.NONE, 0, NO_CUTOFF))
                .map(third -> new State(0, List.of(holder, holder, third), List.of(put), 0))
                .toList();
    }

    List<State> next(State state) {
        List<State> next = new ArrayList<>();
        if (state.now < END) {
            next.add(new State(state.now + 1, state.owners, state.proposals, state.decided));
        }
        int due = state.now + SKEW - LIFESPAN - (rules.contains(Rule.MARGIN) ? SKEW : 0);
        for (int index = 0; index < OWNERS; index++) {
            Owner owner = state.owner(index);
            if (isDead(owner, owner.cutoff)) {
                next.add(state.with(index, new Owner(0, Proposal.NONE, owner.floor, owner.cutoff)));
            } else if (isDead(owner, due)) {
                int floor = rules.contains(Rule.FLOOR) ? owner.highest() : 0;
                next.add(state.with(index, new Owner(owner.promised, owner.accepted, floor, owner.accepted.date)));
            }
            if (state.proposals.size() < ROUNDS && state.now <= LAST_ROUND) {
                next.addAll(rounds(state, state.owner(index), state.owner(index + 1), state.owner(index + 2)));
            }
        }
        return next;
    }

    /** Whether a version has sunk, or a majority may show something that is neither the last decision nor a later proposal. */
    boolean isBad(State state) {
        List<Proposal> valid = state.proposals.subList(state.decided, state.proposals.size());
        if (state.proposals.stream().limit(state.decided).anyMatch(old -> old.ballot >= valid.get(0).ballot)) {
            return true;
        }
        return IntStream.range(0, OWNERS)
                .mapToObj(first -> state.owner(first).accepted.join(state.owner(first + 1).accepted))
                .flatMap(held -> withStaleCopies(state, held))
                .anyMatch(found -> valid.stream().noneMatch(each -> each.at(state.now) == found.at(state.now)));
    }

    private static Stream<Proposal> withStaleCopies(State state, Proposal held) {
        return Stream.concat(Stream.of(held), state.proposals.stream().map(held::join));
    }

    private boolean isDead(Owner owner, int cutoff) {
        boolean isOpen = owner.accepted.ballot != 0 && owner.promised != owner.accepted.ballot;
        return owner.promised != 0 && owner.accepted.date <= cutoff && !(isOpen && rules.contains(Rule.OPEN_PROMISE));
    }

    /** Two owners promise the lowest ballot that they can. Then one of them accepts, or both, or only the third owner. */
    private List<State> rounds(State state, Owner one, Owner other, Owner third) {
        int now = state.now;
        int ballot = Math.max(one.highest(), other.highest()) + 1;
        Proposal promise = new Proposal(0, ABSENT, 0, now);
        Stream<Proposal> writes = Stream.of(
                new Proposal(ballot, state.proposals.size() + 1, now + LIFESPAN, now),
                new Proposal(ballot, ABSENT, 0, now));
        Stream<Proposal> reads =
                withStaleCopies(state, one.accepted.join(other.accepted)).map(found -> again(found, ballot, now));
        List<State> next = new ArrayList<>();
        Stream.concat(writes, reads).distinct().forEach(proposal -> {
            List<Proposal> all = new ArrayList<>(state.proposals);
            all.add(proposal);
            Owner accepting = one.join(ballot, proposal);
            Owner promising = other.join(ballot, promise);
            next.add(new State(now, List.of(accepting, other.join(ballot, proposal), third), all, all.size() - 1));
            next.add(new State(now, List.of(accepting, promising, third), all, state.decided));
            if (ballot > third.highest()) {
                next.add(new State(
                        now,
                        List.of(one.join(ballot, promise), promising, third.join(ballot, proposal)),
                        all,
                        state.decided));
            }
        });
        return next;
    }

    private Proposal again(Proposal found, int ballot, int now) {
        if (found.at(now) == ABSENT) {
            return new Proposal(
                    ballot, ABSENT, 0, rules.contains(Rule.FRESH_ABSENCE) ? now : Math.max(found.date, found.expiry));
        }
        return new Proposal(
                ballot, found.value, found.expiry, rules.contains(Rule.DATE_BY_EXPIRY) ? found.expiry : found.date);
    }
}
