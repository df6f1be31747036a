package io.annulus.replication.consensus.cas;

import io.annulus.api.AnnulusException;
import io.annulus.api.OverloadedException;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteId;
import io.annulus.api.ring.Token;
import io.annulus.replication.consensus.expiry.Cutoffs;
import io.annulus.replication.consensus.lease.NodeLeases;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Retention;
import io.annulus.replication.node.context.Routes;
import io.annulus.replication.node.load.Admission;
import io.annulus.replication.quorum.read.Reads;
import io.annulus.replication.replica.BallotFloors;
import io.annulus.replication.replica.LocalReplica;
import io.annulus.replication.replica.fence.RecordKey;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.consensus.KeyBallot;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.consensus.Votes;
import io.annulus.spi.message.BallotReply;
import io.annulus.spi.message.BallotRequest;
import io.annulus.spi.message.BriefBallotRequest;
import io.annulus.spi.message.Reserve;
import io.annulus.spi.message.Verb;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.text.EscapedLog;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the operations of linearizable keyspaces. Any node proposes, and each owner is an acceptor. Owned by the event loop. */
public final class Consensus {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Consensus.class));

    private final NodeContext node;
    private final Proposer.Shared shared;
    private final Acceptor acceptor;
    private final Retention retention;
    private final NodeLeases leases;
    private final Ballots ballots;
    private final BallotFloors floors;
    private final Admission admission;
    private final Reads reads;
    private final Map<RecordKey, Proposer> proposers = new HashMap<>();

    public Consensus(
            NodeContext node,
            Reads reads,
            LocalReplica local,
            Cutoffs cutoffs,
            Retention retention,
            NodeLeases leases,
            Admission admission) {
        this.admission = admission;
        this.reads = reads;
        this.leases = leases;
        this.node = node;

        VoteRecords votes = new VoteRecords(local.versioning(), new ReadTargets(node, reads));
        Chains chains = new Chains(node, this::closeChain);
        this.acceptor = new Acceptor(node, local, votes, cutoffs, leases, chains);
        this.floors = cutoffs.floors();
        this.retention = retention;
        this.ballots = new Ballots(node.runtime().random());
        this.shared = new Proposer.Shared(votes, ballots, chains, new PhaseTimes(), local.eligibility());
    }

    public void register(Routes routes) {
        leases.register(routes);
        routes.on(Verb.BALLOT_REQUEST, BallotRequest.class, acceptor::onRequest);
        routes.on(Verb.BRIEF_BALLOT_REQUEST, BriefBallotRequest.class, acceptor::onBriefRequest);
        routes.on(Verb.RESERVE_BALLOT, Reserve.Ballot.class, acceptor::onReserveRequest);
        routes.on(Verb.BALLOT_REPLY, BallotReply.class, (from, reply) -> {
            // Late replies count too, because in a flood of large ones nearly all are late.
            if (reply.record().length > 0) {
                admission.answered(reply.record().length);
            }
            // An owner whose floor has risen would otherwise refuse every round that the others decide first.
            ballots.sawIn(node.ring().epoch(), reply.promised());
            reads.onReply(from, reply.requestId(), reply);
        });
    }

    /** Why reads must not be repeated: they were admitted before the size of their values was known. */
    private Optional<AnnulusException> overload() {
        return admission.areTooMany(proposers.size())
                ? Optional.of(new OverloadedException(
                        "The node is reading " + proposers.size() + " keys of about " + admission.answerBytes()
                                + " bytes each. Retry later, or raise max.in.flight.bytes in annulus.replication.cfg.",
                        Receipt.none(0),
                        admission.retryAfterMillis()))
                : Optional.empty();
    }

    /** Starts a command whose time runs from now. */
    public void submit(
            KeyspaceState keyspace, KeyCommand command, int timeoutMillis, Completion<KeyOutcome> completion) {
        submit(keyspace, command, new Deadline(node.now(), timeoutMillis), completion);
    }

    /**
     * Starts a command. The completion fails with an {@link AnnulusException}.
     *
     * @throws AnnulusException without effect, if the command cannot start
     */
    public void submit(
            KeyspaceState keyspace, KeyCommand command, Deadline deadline, Completion<KeyOutcome> completion) {
        node.ring().place(keyspace, Token.of(command.key()));

        if (command.writes() && command.writeId().isPresent()) {
            WriteId id = command.writeId().get();
            if (id.timestamp() == 0) {
                throw new UnavailableException(
                        "Write id " + id
                                + " was issued before its node had checked its clock, so a retry could not be recognized. The write was not applied. Use a new write id.",
                        Receipt.none(0));
            }
            if (retention.isExpired(id, node.time().estimateMillis())) {
                throw Failures.expiredId(id, Receipt.none(0));
            }
        }
        add(
                keyspace,
                command.function().isPresent()
                        ? new PendingFunction(node, command, deadline, completion)
                        : new PendingCommand(node, command, deadline, ballots, completion));
    }

    /** Reads a key by a round above this ballot. A value that a minority has accepted under it is then decided, or can never be. */
    public void settle(
            KeyspaceState keyspace, byte[] key, KeyBallot open, int timeoutMillis, Completion<KeyOutcome> completion) {
        node.ring().place(keyspace, Token.of(key));
        addSettling(keyspace, key, open, timeoutMillis, completion);
    }

    /** If that fails, the promise stays open for the key's next round, as that of any failed round does. */
    private void closeChain(RecordKey key, KeyBallot last) {
        node.keyspaces()
                .findOnWire(key.keyspace())
                .filter(any -> !node.isClosed())
                .ifPresent(keyspace -> addSettling(
                        keyspace,
                        key.key(),
                        last,
                        Votes.PHASE_MILLIS,
                        Completion.of(
                                closed -> {},
                                failure -> LOG.debug("A chain of ballots stays open: {}", failure.getMessage()))));
    }

    private void addSettling(
            KeyspaceState keyspace, byte[] key, KeyBallot open, int timeoutMillis, Completion<KeyOutcome> completion) {
        Pending read = new PendingCommand(
                node,
                KeyCommand.read(key, Optional.empty()),
                new Deadline(node.now(), timeoutMillis),
                ballots,
                completion);
        read.ballotFloor = OptionalLong.of(open.number());
        add(keyspace, read);
    }

    private void add(KeyspaceState keyspace, Pending pending) {
        ballots.sawIn(node.ring().epoch(), floors.highest(keyspace.name()));
        byte[] name = pending.command.key();
        RecordKey key = new RecordKey(keyspace.wireName(), name);
        proposers
                .computeIfAbsent(
                        key,
                        any -> new Proposer(node, shared, keyspace, name, this::overload, () -> proposers.remove(key)))
                .add(pending);
    }

    /** A state with a decided value that loses to every state in which an acceptor holds that value or a later one. Empty if nothing was written. */
    public static Optional<AcceptorState> leastStateOf(KeyValue decided) {
        long place = decided.version() % Proposer.WRITES_PER_ROUND;
        KeyBallot ballot = new KeyBallot(decided.version() - place, Long.MIN_VALUE + place);
        return Optional.of(new AcceptorState(ballot, ballot, decided)).filter(any -> ballot.epoch() > 0);
    }
}
