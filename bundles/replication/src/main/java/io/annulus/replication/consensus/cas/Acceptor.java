package io.annulus.replication.consensus.cas;

import io.annulus.api.ring.Token;
import io.annulus.api.storage.Durability;
import io.annulus.internal.file.SpaceClaim;
import io.annulus.replication.consensus.expiry.Cutoffs;
import io.annulus.replication.consensus.expiry.ExpiredValues;
import io.annulus.replication.consensus.lease.Claims;
import io.annulus.replication.consensus.lease.NodeLeases;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.replica.Answer;
import io.annulus.replication.replica.BallotFloors;
import io.annulus.replication.replica.LocalReplica;
import io.annulus.replication.replica.Purpose;
import io.annulus.replication.replica.fence.RecordKey;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.consensus.KeyBallot;
import io.annulus.spi.message.BallotReply;
import io.annulus.spi.message.BallotRequest;
import io.annulus.spi.message.BriefBallotRequest;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.message.Reserve;
import io.annulus.spi.metadata.LostArcs;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.Sender;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.spi.version.RecordFormat;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * An owner's part in consensus. It handles the requests of one key one after the other, reads included, and votes only once its state is
 * synced. Owned by the event loop.
 */
final class Acceptor {
    private static final byte[] NO_RECORD = new byte[0];

    /** For one key; a proposer has one request in flight, so this is reached only behind a stalled disk. */
    private static final int MOST_WAITING = 256;

    private static final int MOST_GRANTS = 4_096;

    /** Far below {@link Votes#REPAIR_DELAY_MILLIS}, so a vote that relies on a grant is not cast long after its range was found corrupt. */
    private static final long GRANT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** A vote that was the last request of its key. The accept that follows it in its round or chain needs no second read. */
    private record Grant(KeyBallot ballot, long readNanos) {}

    private final NodeContext node;
    private final LocalReplica local;
    private final RecordFormat records;
    private final VoteRecords votes;
    private final BallotFloors floors;
    private final Cutoffs cutoffs;
    private final ExpiredValues expired;
    private final NodeLeases leases;
    private final Chains chains;
    private final Map<RecordKey, Deque<Step>> queues = new HashMap<>();
    private final Map<RecordKey, ProposerQueue> turns = new HashMap<>();
    private final Map<RecordKey, Grant> grants = new LinkedHashMap<>();

    Acceptor(
            NodeContext node,
            LocalReplica local,
            VoteRecords votes,
            Cutoffs cutoffs,
            NodeLeases leases,
            Chains chains) {
        this.chains = chains;
        this.votes = votes;
        this.leases = leases;
        this.node = node;
        this.local = local;
        this.records = votes.format();
        this.floors = cutoffs.floors();
        this.cutoffs = cutoffs;
        this.expired = cutoffs.expired();
    }

    void onRequest(Sender from, BallotRequest request) {
        onRequest(from, request, SpaceClaim.ORDINARY, false);
    }

    void onBriefRequest(Sender from, BriefBallotRequest brief) {
        BallotRequest request = new BallotRequest(
                brief.requestId(), brief.ringEpoch(), brief.left(), brief.keyspace(), brief.key(), brief.record());
        onRequest(from, request, SpaceClaim.ORDINARY, true);
    }

    void onReserveRequest(Sender from, Reserve.Ballot ballot) {
        onRequest(
                from,
                new BallotRequest(
                        ballot.requestId(),
                        ballot.ringEpoch(),
                        ballot.left(),
                        ballot.keyspace(),
                        ballot.key(),
                        ballot.record()),
                SpaceClaim.DELETE,
                false);
    }

    private void onRequest(Sender from, BallotRequest request, SpaceClaim claim, boolean isBrief) {
        long leftMillis = node.leftMillis(from, request.requestId(), request.left());
        if (leftMillis <= 0) {
            return;
        }
        node.ring().learnFrom(from.endpoint(), request.ringEpoch());
        Optional<KeyspaceState> keyspace =
                node.keyspaces().findOnWire(request.keyspace()).filter(KeyspaceState::hasAcceptors);
        if (keyspace.isEmpty()) {
            reply(from, request, ReplicaStatus.UNKNOWN_KEYSPACE, 0, NO_RECORD);
            return;
        }
        votes.note(request.keyspace(), request.record());
        RecordKey key = new RecordKey(request.keyspace(), request.key());
        new Step(
                        key,
                        from,
                        request,
                        keyspace.get(),
                        node.now() + TimeUnit.MILLISECONDS.toNanos(leftMillis),
                        claim,
                        isBrief)
                .arrive();
    }

    private void reply(Sender to, BallotRequest request, ReplicaStatus status, long promised, byte[] record) {
        node.send(
                to.endpoint(),
                new BallotReply(
                        request.requestId(), status, node.membership().self().storeId(), promised, record));
    }

    /** One request. Once it is queued, it ends exactly once, through {@link #leave}. */
    private final class Step {
        private final RecordKey key;
        private final Sender from;
        private final BallotRequest request;
        private final KeyspaceState keyspace;
        private final Token token;
        private final long deadlineNanos;
        private final SpaceClaim claim;
        private final boolean isBrief;
        private AcceptorState asked;
        private long startNanos;
        /** When the key was last read for this vote or an earlier one of its chain. */
        private long readNanos;

        Step(
                RecordKey key,
                Sender from,
                BallotRequest request,
                KeyspaceState keyspace,
                long deadlineNanos,
                SpaceClaim claim,
                boolean isBrief) {
            this.isBrief = isBrief;
            this.claim = claim;
            this.key = key;
            this.from = from;
            this.request = request;
            this.keyspace = keyspace;
            this.token = Token.of(request.key());
            this.deadlineNanos = deadlineNanos;
        }

        /** A request of an older ring takes no turn, so that its node learns of the new ring at once. */
        void arrive() {
            if (!decodeRequest()) {
                reply(from, request, ReplicaStatus.CORRUPT, 0, NO_RECORD);
            } else if (request.record().length > 0 && !local.disk().admit(from, request.requestId())) {
                reply(from, request, ReplicaStatus.OVERLOADED, 0, NO_RECORD);
            } else if (request.record().length == 0
                    || request.ringEpoch() < node.ring().epoch()) {
                enqueue();
            } else if (isPrepare()) {
                if (!from.node().equals(node.self())) {
                    chains.sawRival(key);
                }
                turns.computeIfAbsent(key, any -> new ProposerQueue(node, () -> turns.remove(key)))
                        .onPrepare(new ProposerQueue.Ticket(
                                from.node(),
                                asked.promised(),
                                request.left().millis(),
                                this::enqueue,
                                highest -> reply(from, request, ReplicaStatus.DONE, highest, NO_RECORD)));
            } else {
                enqueue();
                Optional.ofNullable(turns.get(key)).ifPresent(open -> open.onAccept(from.node(), asked));
            }
        }

        private boolean isPrepare() {
            return request.record().length > 0 && asked.accepted().equals(KeyBallot.NONE);
        }

        private void enqueue() {
            Deque<Step> queue = queues.computeIfAbsent(key, any -> new ArrayDeque<>(2));
            if (queue.size() >= MOST_WAITING) {
                reply(from, request, ReplicaStatus.OVERLOADED, 0, NO_RECORD);
                return;
            }
            queue.add(this);
            if (queue.size() == 1) {
                start();
            }
        }

        private void start() {
            startNanos = node.now();
            readNanos = startNanos;
            Grant grant = grants.remove(key);
            if (startNanos - deadlineNanos >= 0) {
                refuse(ReplicaStatus.OVERLOADED);
            } else if (!isOfACurrentRing()) {
                refuse(ReplicaStatus.WRONG_EPOCH);
            } else if (isInDoubt()) {
                refuse(ReplicaStatus.IN_DOUBT);
            } else if (request.record().length > 0 && leases.refusesBallots()) {
                refuse(ReplicaStatus.WRONG_EPOCH);

            } else if (mayBeDropped() && cutoffs.isTooOld(keyspace, request.key(), request.record())) {
                refuse(ReplicaStatus.FAILED);
            } else if (mayBeDropped()
                    && !floors.admit(keyspace.name(), asked.promised().number())) {
                floors.reserve(
                        keyspace.name(),
                        asked.promised().number(),
                        Completion.of(stored -> start(), cause -> refuse(LocalReplica.statusOf(cause))));

            } else if (grant != null
                    && isAcceptOf(grant)
                    && !refusesNewHolders()
                    && local.disk().hasRoomFor(request.record())) {
                readNanos = grant.readNanos();
                local.append(keyspace, token, request.key(), request.record(), claim, vote(true, NO_RECORD));
            } else {
                local.read(keyspace, token, request.key(), false, false, request.ringEpoch(), this::onState);
            }
        }

        /** Whether it asks for a vote whose record goes without a purge. */
        private boolean mayBeDropped() {
            return request.record().length > 0 && keyspace.rules().maxTtl().isSet();
        }

        private boolean isInDoubt() {
            return new LostArcs(node.ring().agreed()).overlaps(keyspace.name(), token, token);
        }

        /** Refusing the accept would be too late, because the next round could adopt it from another owner. */
        private boolean mayLeadToLowToken(AcceptorState state) {
            return isPrepare()
                    && state.value().value().isEmpty()
                    && Claims.isLeaseKey(request.key())
                    && leases.awaitsTokenReserve(keyspace.name());
        }

        private boolean refusesNewHolders() {
            return leases.refusesNewHolders() && Claims.isLeaseKey(request.key());
        }

        private boolean decodeRequest() {
            try {
                asked = request.record().length == 0 ? AcceptorState.NONE : records.decode(request.record());
                return true;
            } catch (CorruptRecordException e) {
                return false;
            }
        }

        /** Repair may have brought a higher promise meanwhile. It is as if that had arrived just after this accept. */
        private boolean isAcceptOf(Grant grant) {
            return asked.accepted().proposer() == grant.ballot().proposer()
                    && asked.accepted().number() >= grant.ballot().number()
                    && startNanos - grant.readNanos() < GRANT_NANOS
                    && floors.of(keyspace.name()) < grant.ballot().number();
        }

        private void noteGrant() {
            grants.put(key, new Grant(asked.promised(), readNanos));
            if (grants.size() > MOST_GRANTS) {
                grants.remove(grants.keySet().iterator().next());
            }
        }

        /**
         * A proposer with an older ring may miss new owners, or may take a value from a former owner although its tombstone has been purged. Also
         * checked after the sync: a vote that is cast after this node has learnt of a movement may be missing from the new owners' copy.
         */
        private boolean isOfACurrentRing() {
            return request.ringEpoch() >= node.ring().epoch()
                    && node.ring().takes(keyspace, token, request.ringEpoch(), node.self());
        }

        private void onState(Answer answer) {
            if (!answer.isDone()) {
                refuse(answer.status());
                return;
            }
            byte[] stored = answer.record().orElse(NO_RECORD);
            // A joining node votes for the new owners, although it has not copied everything yet: the old owners'
            // majority is asked as well.
            boolean counts = answer.status() == ReplicaStatus.DONE
                    || answer.status() == ReplicaStatus.NOT_ADMITTED
                            && local.eligibility().allows(Purpose.VOTE)
                            && local.eligibility().admitsWrite(keyspace, token, request.ringEpoch());
            if (request.record().length == 0) {
                ReplicaStatus status = counts ? ReplicaStatus.DONE : answer.status();
                show(status, stored);
                return;
            }
            AcceptorState state;
            try {
                state = answer.record().map(records::decode).orElse(AcceptorState.NONE);
            } catch (CorruptRecordException e) {
                refuse(ReplicaStatus.CORRUPT);
                return;
            }
            if (refusesNewHolders() && Claims.isNewHolder(asked.value(), state.value()) || mayLeadToLowToken(state)) {
                refuse(ReplicaStatus.NOT_ADMITTED);
                return;
            }
            KeyBallot promised = state.promised();
            long highest = Math.max(promised.number(), floors.of(keyspace.name()));
            // Repair may bring a promise before its prepare. Granting that prepare would let two ballots win one
            // number, and with it one version.
            if (asked.promised().number() <= highest
                    && (isPrepare() || !asked.promised().equals(promised))) {
                end(answer.status(), highest, NO_RECORD);
            } else if (isPrepare()) {
                local.appendCopy(keyspace, token, request.key(), request.record(), spaceClaim(), vote(counts, stored));
            } else {
                local.append(keyspace, token, request.key(), request.record(), spaceClaim(), vote(counts, NO_RECORD));
            }
        }

        private void show(ReplicaStatus status, byte[] stored) {
            Consumer<byte[]> reply = record -> end(isOfACurrentRing() ? status : ReplicaStatus.WRONG_EPOCH, 0, record);
            if (stored.length == 0 || status != ReplicaStatus.DONE) {
                reply.accept(stored);
            } else {
                expired.drop(
                        keyspace,
                        List.of(new Entry(token, request.key(), stored)),
                        expired.mark(),
                        rest -> reply.accept(rest.get(0).record()));
            }
        }

        /** Promises need the proposer's claim, or refused puts would fill the reserve with them. */
        private SpaceClaim spaceClaim() {
            return !isPrepare() && asked.value().value().isEmpty() ? SpaceClaim.DELETE : claim;
        }

        private Completion<Durability> vote(boolean counts, byte[] state) {
            if (Claims.isLeaseKey(request.key())) {
                leases.noteToken(asked.value());
            }
            return Completion.of(
                    synced -> local.beforeAcknowledging(() -> {
                        byte[] shown = expired.unexpired(state);
                        if (expired.needsRecheck(shown)) {
                            recheck(counts, shown);
                        } else {
                            acknowledge(counts, shown);
                        }
                    }),
                    cause -> {
                        local.eligibility().appendFailed(cause);
                        if (local.disk().refuse(from, request.requestId(), cause)) {
                            leave(false);
                        } else {
                            refuse(LocalReplica.statusOf(cause));
                        }
                    });
        }

        /** If the value is gone, the proposer needs a higher ballot, whose promise shows the absence. */
        private void recheck(boolean counts, byte[] shown) {
            expired.recheck(
                    keyspace,
                    new Entry(token, request.key(), shown),
                    Completion.of(
                            isStored -> {
                                if (isStored) {
                                    local.beforeAcknowledging(() -> acknowledge(counts, shown));
                                } else {
                                    end(ReplicaStatus.DONE, asked.promised().number(), NO_RECORD);
                                }
                            },
                            cause -> refuse(LocalReplica.statusOf(cause))));
        }

        private void acknowledge(boolean counts, byte[] shown) {
            if (!isOfACurrentRing()) {
                refuse(ReplicaStatus.WRONG_EPOCH);
                return;
            }
            boolean isAdmitted = local.eligibility().admitsWrite(keyspace, token, request.ringEpoch()) && counts;
            if (isAdmitted) {
                noteGrant();
            }
            end(isAdmitted ? ReplicaStatus.DONE : ReplicaStatus.NOT_ADMITTED, 0, shown);
        }

        private void refuse(ReplicaStatus status) {
            end(status, 0, NO_RECORD);
        }

        private void end(ReplicaStatus status, long promised, byte[] record) {
            reply(from, request, status, promised, isBrief ? votes.brief(record) : record);
            leave(status == ReplicaStatus.DONE && promised == 0);
        }

        private void leave(boolean hasVoted) {
            Deque<Step> queue = queues.get(key);
            queue.remove();
            if (queue.isEmpty()) {
                queues.remove(key);
            } else {
                node.loop().execute(queue.element()::start);
            }
            if (isPrepare() && !hasVoted) {
                Optional.ofNullable(turns.get(key)).ifPresent(open -> open.onRefused(asked.promised()));
            }
        }
    }
}
