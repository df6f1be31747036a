package io.annulus.replication.consensus.cas;

import io.annulus.api.AnnulusException;
import io.annulus.api.Guarantee;
import io.annulus.api.Receipt;
import io.annulus.api.ring.Token;
import io.annulus.replication.consensus.lease.Claims;
import io.annulus.replication.node.context.InFlightOperation;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.replica.ReplicaEligibility;
import io.annulus.replication.replica.fence.RecordKey;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.consensus.KeyBallot;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.consensus.RecentWrites;
import io.annulus.spi.consensus.Votes;
import io.annulus.spi.metadata.LostArcs;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.time.ClockTrust;
import io.annulus.support.loop.MachineState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides the commands that wait on this node for one key, several in each round. Owned by the event loop.
 *
 * <p>A round gets promises from a majority, applies the commands to the value with the highest accepted ballot, and has a majority accept the
 * result. It does so even if nothing changed, because a refused condition is a read, and the value that it saw might otherwise still be undone.
 * Reads alone first only ask for the owners' states, and are done if those agree and no round is open.
 *
 * <p>In a series of writes, a proposal carries the promise for the next, which then skips the first phase ({@link Chains}).
 *
 * <p>The functions of updates run between the two phases, while the owners make other nodes wait for their {@link ProposerQueue}.
 */
final class Proposer extends InFlightOperation {
    /** Each write of a round takes one number, from the ballot's on, as its version. The recent writes hold the last rounds of four nodes. */
    static final int WRITES_PER_ROUND = RecentWrites.MOST / 4;

    /** No further function starts this long after the promises, because other nodes may be waiting. */
    private static final int CALLS_MILLIS = 25;

    /** How often reads are served while a function runs. */
    private static final int READS_MILLIS = 10;

    private static final byte[] ONLY_READ = new byte[0];

    enum State implements MachineState<State> {
        /** It has had no command yet. */
        NEW,
        /** Chooses the commands of the next round, without waiting. */
        CHOOSING,
        /** Waits for the owners' states, which may answer reads without a ballot. */
        READING,
        /** Waits for a majority's promises. */
        PREPARING,
        /** Has the promises or continues a chain, and runs the functions of updates. */
        CALLING,
        /** Waits for a majority to accept the proposal. */
        PROPOSING,
        /** Waits for a timer after a round has failed or could not begin. */
        PAUSED,
        /** Only updates wait, and none of them is ready. */
        PARKED,
        /** It is not used again. */
        STOPPED;

        @Override
        public boolean mayBecome(State next) {
            return switch (next) {
                case NEW -> false;
                case CHOOSING ->
                    this == NEW || this == PARKED || this == PAUSED || this == READING || this == PROPOSING;
                case READING, PARKED -> this == CHOOSING;
                case PREPARING -> this == CHOOSING || this == READING;
                case CALLING -> this == PREPARING || this == CHOOSING;
                case PROPOSING -> this == CALLING;
                case PAUSED -> this != NEW && this != PARKED && this != PAUSED && this != STOPPED;
                case STOPPED -> true;
            };
        }
    }

    /** What all proposers of a node use. */
    record Shared(
            VoteRecords records, Ballots ballots, Chains chains, PhaseTimes times, ReplicaEligibility eligibility) {}

    private final NodeContext node;
    private final VoteRecords records;
    private final Ballots ballots;
    private final Chains chains;
    private final ReplicaEligibility eligibility;
    private final KeyspaceState keyspace;
    private final byte[] key;
    private final RecordKey name;
    private final Token token;
    private final RoundTime time;
    private final Supplier<Optional<AnnulusException>> overload;
    private final Runnable idle;
    private final Deque<Pending> waiting = new ArrayDeque<>();
    private final ProposerBackoff pace;

    private final DiskFullPolicy shortage = new DiskFullPolicy(waiting);
    private Batch batch;
    /** Those of the series that the batch continues. */
    private int earlierRounds;

    private Placement placement;
    private Optional<Phase> phase = Optional.empty();
    private Cancellable pause = () -> {};
    private State state = State.NEW;
    private OptionalLong decidedNanos = OptionalLong.empty();

    /** @param idle runs when no command is left */
    Proposer(
            NodeContext node,
            Shared shared,
            KeyspaceState keyspace,
            byte[] key,
            Supplier<Optional<AnnulusException>> overload,
            Runnable idle) {
        this.overload = overload;
        this.node = node;
        this.records = shared.records();
        this.ballots = shared.ballots();
        this.eligibility = shared.eligibility();
        this.pace = new ProposerBackoff(shared.times());
        this.keyspace = keyspace;
        this.key = key;
        this.name = new RecordKey(keyspace.wireName(), key);
        this.chains = shared.chains();
        this.token = Token.of(key);
        this.idle = idle;
        this.time = new RoundTime(node, keyspace, key);
    }

    void add(Pending command) {
        command.timer = node.at(command.deadline.endNanos(), () -> {
            command.timeOut(isBusy(command.deadline), receipt());
            resume();
        });
        waiting.add(command);
        resume();
    }

    /** Whether a command has spent the second half of its time behind others, rather than without a majority. */
    private boolean isBusy(Deadline deadline) {
        return state == State.PARKED
                || decidedNanos.stream().anyMatch(nanos -> 2 * deadline.waitedMillis(nanos) > deadline.timeoutMillis());
    }

    private void resume() {
        if (state == State.NEW || state == State.PARKED) {
            state = state.to(State.CHOOSING);
            node.inFlight().begin(this);
            nextRound();
        }
    }

    @Override
    public void abandon() {
        state = state.to(State.STOPPED);
        pause.cancel();
        phase.ifPresent(Phase::close);
        List.copyOf(waiting).forEach(command -> command.giveUp("The node is stopping.", receipt()));
        stop();
    }

    private void nextRound() {
        Optional<Placement> now = node.ring().placeAgain(keyspace, token);
        boolean hasMajority = now.isPresent() && Phase.isPossible(node, now.get());
        if (new LostArcs(node.ring().agreed()).overlaps(keyspace.name(), token, token)) {
            List.copyOf(waiting)
                    .forEach(pending -> pending.giveUp(LostArcs.explanation(keyspace.name()), Receipt.none(0)));
        }
        if (node.ring().isRestoring(keyspace.name())) {
            refuseUsersWrites();
        }
        if (!hasMajority) {
            refuseUnproposed(
                    "A linearizable keyspace needs a majority of the key's owners, and too few are reachable. Start the others, or fix the network.");
        } else if (ClockTrust.isWrong(node.clock())) {
            refuseUnproposed(
                    "This node's clock differs from the other nodes', so its ballots and versions would be wrong. Correct the clock, or use another node.");
        }
        if (pace.failures() > 0 && !Claims.isLeaseKey(key)) {
            overload.get().ifPresent(this::refuseReads);
        }
        shortage.beforeRound();
        waiting.removeIf(Pending::isEnded);
        if (waiting.isEmpty()) {
            stop();
        } else if (!hasMajority || !node.clock().isTrusted()) {
            retry();
        } else {
            placement = now.get();
            earlierRounds = chains.earlierRounds(name);
            batch = new Batch(waiting, pace.expectedMillis(), ballots, keyspace.name());
            if (batch.isEmpty()) {
                // No round would correct the estimate of the wait, and the key may be idle by now.
                pace.gotTurn(0);
                batch = new Batch(waiting, pace.expectedMillis(), ballots, keyspace.name());
            }
            if (batch.isEmpty()) {
                state = state.to(State.PARKED);
                shortage.end();
            } else if (batch.needsRound() && !shortage.exists()) {
                chainOrPrepare();
            } else {
                state = state.to(State.READING);
                ask(ONLY_READ, this::onStates);
            }
        }
    }

    /** They would take a key for absent, and hide its restored value. */
    private void refuseUsersWrites() {
        List.copyOf(waiting).stream()
                .filter(pending -> pending.command.writes() && pending.command.author() == KeyCommand.Author.USER)
                .forEach(pending -> pending.giveUp(
                        "Keyspace '" + keyspace.name() + "' is being restored from a backup.", Receipt.none(0)));
    }

    private void refuseReads(AnnulusException refusal) {
        List.copyOf(waiting).stream()
                .filter(pending -> !pending.command.writes())
                .forEach(pending -> pending.fail(refusal));
    }

    private void refuseUnproposed(String why) {
        List.copyOf(waiting).stream()
                .filter(command -> !command.isProposed())
                .forEach(command -> command.giveUp(why, Receipt.none(0)));
    }

    private void onStates(List<AcceptorState> states) {
        AcceptorState first = states.get(0);
        boolean isDecided = AcceptorState.showOneValue(states, node.time().millis())
                && states.stream()
                        .allMatch(each -> each.promised().equals(each.accepted()) || chains.isUnused(name, each));
        shortage.onStates(states);
        if (shortage.exists() && waiting.stream().allMatch(Pending::isEnded)) {
            stop();
        } else if (isDecided && !batch.needsRound()) {
            batch.applyTo(first.value(), KeyBallot.NONE);
            finish();
        } else {
            states.forEach(each -> ballots.saw(each.promised().number()));
            prepare();
        }
    }

    private void chainOrPrepare() {
        Optional<AcceptorState> decided = chains.take(name, placement.epoch()).map(records.format()::decode);
        Optional<KeyBallot> next = decided.flatMap(last -> Ballots.after(last.accepted(), batch.lowerVersions()));
        if (next.filter(batch::allows).isEmpty()) {
            prepare();
        } else if (time.mayPrepare(waiting) && time.mayJudge(List.of(decided.get()), waiting)) {
            state = state.to(State.CALLING);
            new Turn(next.get(), decided.get().promised(), decided.get(), pace.turnMillis(batch.callMillis()))
                    .callNext();
        } else {
            retry();
        }
    }

    private void prepare() {
        batch.raise(placement.epoch());
        Optional<KeyBallot> ballot = ballots.next(placement.epoch(), pace.failures(), batch.lowerVersions());
        if (ballot.isEmpty() || !time.mayPrepare(waiting)) {
            retry();
            return;
        }
        state = state.to(State.PREPARING);
        long askedNanos = node.now();
        long turnMillis = pace.turnMillis(batch.callMillis());
        byte[] promise = records.format()
                .encode(AcceptorState.promise(ballot.get(), node.clock().next()));
        ask(
                promise,
                turnMillis,
                states -> {
                    state = state.to(State.CALLING);
                    pace.gotTurn(node.millisSince(askedNanos));
                    ballots.saw(ballot.get().number());
                    AcceptorState latest =
                            states.stream().reduce(AcceptorState::join).orElseThrow();
                    chains.found(name, latest);
                    new Turn(ballot.get(), ballot.get(), latest, turnMillis).callNext();
                },
                () -> {
                    ballots.saw(ballot.get().number());
                    pace.prepareFailed(node.millisSince(askedNanos), turnMillis);
                    retry();
                });
    }

    /** The time from a majority's promises to the proposal. A function that outlasts it is left behind, and a later round tries its result. */
    private final class Turn {
        private final KeyBallot ballot;
        /** What the owners have promised. In a chain it is below the ballot. */
        private final KeyBallot promised;

        private final KeyBallot accepted;
        private final KeyValue stored;
        private final long beginNanos = node.now();
        private final long mostMillis;
        private boolean isReading;
        private boolean isOver;

        Turn(KeyBallot ballot, KeyBallot promised, AcceptorState latest, long turnMillis) {
            KeyValue value = time.valueOf(latest);
            this.ballot = ballot;
            this.promised = promised;
            this.accepted = latest.accepted();
            // Only this node asks about its writes without a write id. Dropping those that have ended keeps the other
            // nodes' in the list.
            this.stored = value.with(value.recent()
                    .without(write -> write.id() == ballots.proposer()
                            && waiting.stream().noneMatch(pending -> pending.is(write))));
            // The rest of the turn is for the accept to reach the owners.
            this.mostMillis = turnMillis * 4 / 5;
        }

        void callNext() {
            batch.chain(stored, ballot).ifPresentOrElse(this::call, this::propose);
        }

        private void call(Batch.Call call) {
            pause.cancel();
            pause = node.after(READS_MILLIS, this::whileCalling);
            call.update().call(stored, call.input(), () -> onReturned(call.update()));
        }

        private void onReturned(PendingFunction update) {
            if (isOver || state == State.STOPPED) {
                resume();
                return;
            }
            pace.called(update.callMillis());
            if (node.millisSince(beginNanos) < CALLS_MILLIS) {
                callNext();
            } else {
                propose();
            }
        }

        private void whileCalling() {
            if (node.millisSince(beginNanos) >= mostMillis) {
                propose();
                return;
            }
            pause = node.after(READS_MILLIS, this::whileCalling);
            List<Pending> reads = waiting.stream()
                    .filter(pending -> !pending.needsRound() && !pending.isEnded())
                    .toList();
            if (!isReading && !reads.isEmpty()) {
                isReading = true;
                ask(ONLY_READ, pace.phaseMillis(), states -> onRead(reads, states), () -> isReading = false);
            }
        }

        /** The only open round is this one, which builds on the same value and has proposed nothing. So a function may read its own key. */
        private void onRead(List<Pending> reads, List<AcceptorState> states) {
            isReading = false;
            if (AcceptorState.showOneValue(states, node.time().millis())
                    && states.get(0).accepted().equals(accepted)
                    && states.get(0).value().value().isPresent()
                            == stored.value().isPresent()
                    && states.stream().allMatch(each -> each.promised().equals(promised))) {
                Batch served = new Batch(reads, 0, ballots, keyspace.name());
                served.applyTo(stored, KeyBallot.NONE);
                served.decided(eligibility.checked(phase.orElseThrow().receipt(Guarantee.ATOMIC)));
            }
        }

        private void propose() {
            isOver = true;
            pause.cancel();
            phase.ifPresent(Phase::close);
            if (node.ring().epoch() != placement.epoch() || node.millisSince(beginNanos) > Votes.PHASE_MILLIS) {
                // The ring has changed, or this node was paused for longer than repair allows a promise to count.
                retry();
            } else if (!time.mayJudge(List.of(), waiting)) {
                // The time came into doubt while a function ran, and a TTL would count from 0.
                retry();
            } else {
                state = state.to(State.PROPOSING);
                send(shortage.propose(batch, stored, ballot));
            }
        }

        private void send(KeyValue value) {
            boolean goesOn = batch.writes()
                    && Ballots.after(ballot, 0).isPresent()
                    && !time.mayBeDropped()
                    && chains.expectsWrite(
                            name,
                            earlierRounds,
                            value.value().map(bytes -> bytes.length).orElse(0));
            AcceptorState proposal = new AcceptorState(goesOn ? Ballots.promiseAfter(ballot) : ballot, ballot, value);
            byte[] encoded = records.format().encode(proposal);
            ask(encoded, states -> {
                chains.decided(name, proposal, encoded, batch.writes() ? earlierRounds + 1 : 0);
                finish();
            });
        }
    }

    private void ask(byte[] record, Consumer<List<AcceptorState>> granted) {
        ask(record, pace.phaseMillis(), granted, this::retry);
    }

    /** Promises say nothing about the owners of another ring, so a round does not outlast its ring. */
    private void ask(byte[] record, long timeoutMillis, Consumer<List<AcceptorState>> granted, Runnable failed) {
        long askedNanos = node.now();
        Phase next = new Phase(node, this, placement, records, ended -> {
            ballots.saw(ended.highestRefusal());
            if (ended.states().isEmpty()) {
                shortage.onFailed(ended, batch);
                if (node.millisSince(askedNanos) >= timeoutMillis) {
                    pace.timedOut(record.length == 0);
                }
            } else if (state != State.PREPARING) {
                pace.granted(record.length == 0, node.millisSince(askedNanos));
            }

            // A proposal was built with a confirmed time if it needed one.
            ended.states()
                    .filter(any -> node.ring().epoch() == placement.epoch())
                    .filter(found -> state == State.PROPOSING || time.mayJudge(found, waiting))
                    .ifPresentOrElse(granted, failed);
        });
        phase = Optional.of(next);
        boolean isFrugal = state != State.PROPOSING && pace.failures() == 0;
        next.start(
                keyspace.wireName(),
                key,
                record,
                shortage.claim(),
                isFrugal,
                pace.usualMillis(record.length == 0),
                timeoutMillis);
    }

    private void finish() {
        state = state.to(State.CHOOSING);
        Receipt receipt = eligibility.checked(phase.orElseThrow().receipt(Guarantee.ATOMIC));
        pace.decided();
        shortage.end();
        node.inFlight().releaseReplies(this);
        decidedNanos = OptionalLong.of(node.now());
        batch.decided(receipt);
        nextRound();
    }

    private void retry() {
        state = state.to(State.PAUSED);
        pause = node.loop().schedule(pace.pauseNanos(node.runtime().random()), () -> {
            state = state.to(State.CHOOSING);
            nextRound();
        });
    }

    private Receipt receipt() {
        return phase.map(last -> last.receipt(Guarantee.EVENTUAL)).orElse(Receipt.none(0));
    }

    private void stop() {
        state = state.to(State.STOPPED);
        node.inFlight().ended(this);
        idle.run();
    }
}
