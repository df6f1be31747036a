package io.annulus.itests.model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Explores every interleaving of consensus on one key. Acceptors 0, 1 and 2 own it, and a topology change replaces 2 by 3. Each operation runs one
 * round and returns the value that it found. A request may be handled at any time or never, and a deleted key may be purged. Ring epochs are 0
 * before the change, 1 during it and 2 after it. A write may skip its prepare and continue the chain of any decided ballot, however stale.
 */
final class ConsensusModel {
    private static final int ACCEPTORS = 4;
    private static final int OLD_OWNERS = 0b0111;
    private static final int NEW_OWNERS = 0b1011;
    private static final int NEWCOMER = 3;

    private static final int ABSENT = 0;
    private static final int INITIAL = 1;
    private static final int WRITTEN = 2;

    private static final int BLOCK = 4;

    private static final int IDLE = 0;
    private static final int READING = 1;
    private static final int PREPARING = 2;
    private static final int ACCEPTING = 3;
    private static final int DONE = 4;

    enum Operation {
        PUT,
        DELETE,
        READ
    }

    /** A rule of the protocol that the model leaves out. */
    enum Bug {
        NONE,
        NO_FLOOR,
        ONE_SET_ONLY,
        COPY_WITHOUT_BARRIER,
        COPY_FROM_ONE,
        READ_WITHOUT_WRITE_BACK,
        VOTE_AFTER_LOSS,
        VOTE_FOR_ENDED_CHANGE,
        CHAIN_BEYOND_BLOCK
    }

    private record Acceptor(int epoch, int promised, int accepted, int value, int floor) {
        Acceptor joined(Acceptor other) {
            Acceptor later = other.accepted > accepted ? other : this;
            return new Acceptor(epoch, Math.max(promised, other.promised), later.accepted, later.value, floor);
        }

        Acceptor knowing(int newer) {
            return new Acceptor(Math.max(epoch, newer), promised, accepted, value, floor);
        }
    }

    /**
     * @param ballot 0 until it has drawn one
     * @param votes a bit for each acceptor that has granted the current phase
     * @param after a bit for each operation that was done when this one began
     */
    private record Round(int stage, int epoch, int ballot, int votes, int accepted, int value, int after) {}

    /**
     * @param sources a bit for each acceptor from which the newcomer has copied
     * @param purgeable the ballot of a tombstone that all owners have held, or 0
     */
    private record State(List<Acceptor> acceptors, List<Round> rounds, int epoch, int sources, int purgeable) {
        State with(int index, Acceptor acceptor) {
            return new State(replaced(acceptors, index, acceptor), rounds, epoch, sources, purgeable);
        }

        State with(int index, Round round) {
            return new State(acceptors, replaced(rounds, index, round), epoch, sources, purgeable);
        }

        State with(int nextEpoch, int nextSources, int nextPurgeable) {
            return new State(acceptors, rounds, nextEpoch, nextSources, nextPurgeable);
        }

        /** Far smaller than the state, and with a better hash. */
        String key() {
            StringBuilder key =
                    new StringBuilder().append((char) (epoch + 3 * sources)).append((char) purgeable);
            acceptors.forEach(it -> key.append((char) (it.epoch + 3 * it.promised))
                    .append((char) (it.value + 3 * it.accepted))
                    .append((char) it.floor));
            rounds.forEach(it -> key.append((char) (it.stage + 5 * it.epoch + 15 * it.after))
                    .append((char) (it.votes + 16 * it.ballot))
                    .append((char) (it.value + 3 * it.accepted)));
            return key.toString();
        }
    }

    private final List<Operation> operations;
    private final boolean changesRing;
    private final Bug bug;
    private final Set<String> visited = new HashSet<>();
    private final Deque<State> open = new ArrayDeque<>();

    ConsensusModel(List<Operation> operations, boolean changesRing, Bug bug) {
        this.operations = operations;
        this.changesRing = changesRing;
        this.bug = bug;
    }

    /** A state whose results are not linearizable, if there is one. */
    Optional<String> violation() {
        Acceptor owner = new Acceptor(0, BLOCK, BLOCK, INITIAL, 0);
        visit(new State(
                List.of(owner, owner, owner, new Acceptor(0, 0, 0, ABSENT, 0)),
                Collections.nCopies(operations.size(), new Round(IDLE, 0, 0, 0, 0, ABSENT, 0)),
                0,
                0,
                0));
        while (!open.isEmpty()) {
            State state = open.pop();
            if (!isLinearizable(state.rounds, 0, INITIAL)) {
                return Optional.of(state.toString());
            }
            IntStream.range(0, operations.size()).forEach(index -> propose(state, index));
            purge(state);
            if (changesRing) {
                changeRing(state);
            }
            if (bug == Bug.VOTE_AFTER_LOSS) {
                visit(state.with(0, new Acceptor(state.epoch, BLOCK, BLOCK, INITIAL, 0)));
            }
        }
        return Optional.empty();
    }

    int states() {
        return visited.size();
    }

    private void visit(State state) {
        if (visited.add(state.key())) {
            open.push(state);
        }
    }

    private void propose(State state, int index) {
        Round round = state.rounds.get(index);
        if (round.stage == IDLE) {
            int done = IntStream.range(0, operations.size())
                    .filter(other -> state.rounds.get(other).stage == DONE)
                    .map(other -> 1 << other)
                    .sum();
            begin(state, index, done);
            return;
        }
        for (int acceptor = 0; acceptor < ACCEPTORS; acceptor++) {
            int asked = (round.epoch < 2 ? OLD_OWNERS : 0) | (round.epoch > 0 ? NEW_OWNERS : 0);
            if ((asked & ~round.votes & 1 << acceptor) != 0
                    && round.epoch
                            >= Math.min(
                                    state.acceptors.get(acceptor).epoch, bug == Bug.VOTE_FOR_ENDED_CHANGE ? 1 : 2)) {
                vote(state, index, acceptor);
            }
        }
        if (round.stage != DONE && isMajority(round)) {
            boolean isAccepted = round.stage != PREPARING;
            // A read that has written nothing has no late requests.
            int votes = round.stage == READING ? OLD_OWNERS | NEW_OWNERS : isAccepted ? round.votes : 0;
            visit(state.with(
                    index,
                    new Round(
                            isAccepted ? DONE : ACCEPTING,
                            round.epoch,
                            round.ballot,
                            votes,
                            0,
                            round.value,
                            round.after)));
        }
    }

    private void begin(State state, int index, int done) {
        boolean isRead = operations.get(index) == Operation.READ;
        for (int epoch = 0; epoch <= state.epoch; epoch++) {
            visit(state.with(
                    index, isRead ? new Round(READING, epoch, 0, 0, 0, ABSENT, done) : prepare(index, epoch, done)));
        }
        if (isRead) {
            return;
        }
        chain(state, index, done, new Round(DONE, 0, BLOCK, 0, 0, INITIAL, 0), INITIAL);
        for (int other = 0; other < operations.size(); other++) {
            Round earlier = state.rounds.get(other);
            if (earlier.stage == DONE && earlier.ballot > 0) {
                chain(state, index, done, earlier, after(other, earlier.value));
            }
        }
    }

    private Round prepare(int index, int epoch, int done) {
        return new Round(PREPARING, epoch, BLOCK * (2 + epoch * operations.size() + index), 0, 0, ABSENT, done);
    }

    private void chain(State state, int index, int done, Round decided, int value) {
        int ballot = decided.ballot + (bug == Bug.CHAIN_BEYOND_BLOCK ? BLOCK + 1 : 1);
        if (state.rounds.stream().noneMatch(round -> round.ballot == ballot)) {
            visit(state.with(index, new Round(ACCEPTING, decided.epoch, ballot, 0, 0, value, done)));
        }
    }

    private void vote(State state, int index, int number) {
        Round round = state.rounds.get(index);
        Acceptor acceptor = state.acceptors.get(number);
        int ballot = round.ballot;
        int highest = Math.max(acceptor.promised, acceptor.floor);
        boolean isLater = round.stage <= PREPARING && acceptor.accepted > round.accepted;
        Round voted = new Round(
                round.stage,
                round.epoch,
                ballot,
                round.votes | 1 << number,
                isLater ? acceptor.accepted : round.accepted,
                isLater ? acceptor.value : round.value,
                round.after);
        if (round.stage == READING) {
            boolean agrees =
                    acceptor.promised == acceptor.accepted && (round.votes == 0 || acceptor.accepted == round.accepted);
            visit(state.with(
                    index,
                    agrees || bug == Bug.READ_WITHOUT_WRITE_BACK ? voted : prepare(index, round.epoch, round.after)));
        } else if (round.stage == PREPARING && ballot > highest) {
            visit(state.with(index, voted)
                    .with(
                            number,
                            new Acceptor(acceptor.epoch, ballot, acceptor.accepted, acceptor.value, acceptor.floor)));
        } else if (round.stage >= ACCEPTING && (ballot > highest || ballot == acceptor.promised)) {
            visit(state.with(index, voted)
                    .with(
                            number,
                            new Acceptor(acceptor.epoch, ballot, ballot, after(index, round.value), acceptor.floor)));
        }
    }

    private boolean isMajority(Round round) {
        boolean needsNew = round.epoch == 2 || round.epoch == 1 && bug != Bug.ONE_SET_ONLY;
        return (round.epoch == 2 || Integer.bitCount(round.votes & OLD_OWNERS) >= 2)
                && (!needsNew || Integer.bitCount(round.votes & NEW_OWNERS) >= 2);
    }

    private void changeRing(State state) {
        if (state.epoch == 0) {
            visit(state.with(1, 0, state.purgeable));
        } else if (state.epoch == 1 && Integer.bitCount(state.sources) >= (bug == Bug.COPY_FROM_ONE ? 1 : 2)) {
            visit(state.with(2, 0, state.purgeable));
        } else if (state.epoch == 1) {
            for (int source = 0; source < NEWCOMER; source++) {
                Acceptor copied = state.acceptors.get(source).knowing(bug == Bug.COPY_WITHOUT_BARRIER ? 0 : 1);
                visit(state.with(source, copied)
                        .with(NEWCOMER, state.acceptors.get(NEWCOMER).joined(copied))
                        .with(1, state.sources | 1 << source, state.purgeable));
            }
        }
    }

    /** Purges begin only while no topology change runs, and all owners know that. Each owner then drops its tombstone at a time of its own. */
    private void purge(State state) {
        Acceptor first = state.acceptors.get(0);
        int owners = state.epoch == 0 ? OLD_OWNERS : NEW_OWNERS;
        if (state.epoch != 1
                && first.value == ABSENT
                && first.accepted > state.purgeable
                && IntStream.range(0, ACCEPTORS)
                        .allMatch(number -> (owners & 1 << number) == 0
                                || state.acceptors.get(number).accepted == first.accepted)) {
            List<Acceptor> asked = IntStream.range(0, ACCEPTORS)
                    .mapToObj(number ->
                            state.acceptors.get(number).knowing((owners & 1 << number) == 0 ? 0 : state.epoch))
                    .toList();
            visit(new State(asked, state.rounds, state.epoch, state.sources, first.accepted));
        }
        for (int number = 0; number < ACCEPTORS && state.purgeable > 0; number++) {
            Acceptor owner = state.acceptors.get(number);
            if (owner.accepted == state.purgeable && owner.promised == owner.accepted) {
                visit(state.with(
                        number, new Acceptor(owner.epoch, 0, 0, ABSENT, bug == Bug.NO_FLOOR ? 0 : owner.promised)));
            }
        }
    }

    /** Whether the rounds that are not placed yet can follow each other from this value on. Unfinished ones may be left out. */
    private boolean isLinearizable(List<Round> rounds, int placed, int value) {
        boolean isComplete = true;
        for (int index = 0; index < rounds.size(); index++) {
            Round round = rounds.get(index);
            if ((placed & 1 << index) == 0 && round.stage >= ACCEPTING) {
                isComplete &= round.stage != DONE;
                if ((round.after & ~placed) == 0
                        && round.value == value
                        && isLinearizable(rounds, placed | 1 << index, after(index, value))) {
                    return true;
                }
            }
        }
        return isComplete;
    }

    private int after(int index, int value) {
        return switch (operations.get(index)) {
            case PUT -> WRITTEN;
            case DELETE -> ABSENT;
            case READ -> value;
        };
    }

    private static <T> List<T> replaced(List<T> list, int index, T element) {
        List<T> copy = new ArrayList<>(list);
        copy.set(index, element);
        return copy;
    }
}
