package io.annulus.replication.keyspace.scan;

import io.annulus.api.AnnulusException;
import io.annulus.api.GuaranteeNotMetException;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.InFlightOperation;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.node.load.LargeReads;
import io.annulus.replication.quorum.ReadQuorum;
import io.annulus.replication.quorum.Verdict;
import io.annulus.replication.quorum.read.GetCommand;
import io.annulus.replication.quorum.read.Reads;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.message.ClientScanRequest;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.PageReply;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.message.ScanRequest;
import io.annulus.spi.metadata.LostArcs;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.spi.version.RecordFormat;
import io.annulus.support.loop.Steps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Reads one page of an iteration, arc by arc. It joins the pages of R owners and cuts the result at the least of their last keys, so every key in
 * it was seen by all of them. Owned by the event loop.
 */
public final class PageScan extends InFlightOperation {
    /**
     * A joined record, and the replies that it came from.
     *
     * @param isDecided false if consensus may yet decide on another value; see {@link DecidedScan}
     */
    public record Scanned(byte[] key, byte[] record, Receipt receipt, boolean isDecided) {}

    private static final int MOST_RECORDS = 1_024;
    private static final int PAUSE_MILLIS = 50;

    /** An owner gets this share of the timeout before another one is asked. So much time is also spent on filling a page. */
    private static final int TIMEOUT_SHARES = 4;

    private static final Comparator<Entry> ORDER =
            Comparator.comparing(Entry::token).thenComparing(Entry::key, Arrays::compareUnsigned);

    private final NodeContext node;
    private final Reads reads;
    private final RecordFormat versioning;
    private final KeyspaceState keyspace;
    private final GetCommand level;
    private final Completion<Chunk<Scanned>> completion;
    private final List<Scanned> found = new ArrayList<>();
    private final long startNanos;
    private final ArcRun run;

    /** Whether the owners are acceptors. Those of a copy in another region hold only decided values. */
    private final boolean isByConsensus;

    private Cursor cursor;
    private boolean isOfClient;
    private boolean asksAll;
    private boolean refusesDoubt;
    private Set<NodeId> hiding = Set.of();

    /** Present if it goes on with too few owners. */
    private Optional<ArcGaps> gaps = Optional.empty();

    private Token lastToken;
    private boolean hasAdvanced;
    private long bytes;
    private Attempt attempt;

    /** @param options with the time that is left */
    public PageScan(
            NodeContext node,
            Reads reads,
            RecordFormat versioning,
            KeyspaceState keyspace,
            ReadOptions options,
            Completion<Chunk<Scanned>> completion) {
        this.node = node;
        this.reads = reads;
        this.versioning = versioning;
        this.keyspace = keyspace;
        this.isByConsensus = keyspace.isDecidedHere(node.ring().links());
        // Fewer than a majority may all have missed a key.
        ReadOptions replicas =
                isByConsensus && options.level() != ReadOptions.Level.ALL ? ReadOptions.quorum() : options;
        this.level = new GetCommand(new Token(0, 0), new byte[0], replicas, options.timeoutMillis());
        this.completion = completion;
        this.startNanos = node.now();
        this.run = new ArcRun(node, keyspace);
    }

    /** @throws AnnulusException if it cannot start */
    public void start(Cursor from) {
        start(from, from.last());
    }

    private void start(Cursor from, Token last) {
        node.ring().place(keyspace, from.first()).check("R", level.options().replicas());

        cursor = from;
        lastToken = last;
        node.inFlight().begin(this, level.timeoutMillis(), this::abandon);
        ask();
    }

    /** As {@link #start}, but the owners serve it like a read, and not as background work. */
    public void startForClient(Cursor from) {
        isOfClient = true;
        start(from);
    }

    /** As {@link #start}, but it also finds writes that have not reached a quorum, if a reachable owner has them. */
    public void startAtAllOwners(Cursor from) {
        asksAll = !isByConsensus;
        start(from);
    }

    /**
     * As {@link #startAtAllOwners}, but it fails at an arc whose quorum needs an owner that is in doubt.
     *
     * @param hiders may hide writes as stand-ins; it also fails where they and the silent owners make up W
     */
    public void startBeyondDoubt(Cursor from, Set<NodeId> hiders) {
        hiding = hiders;
        refusesDoubt = true;
        startAtAllOwners(from);
    }

    /** Reads up to a token from all reachable owners, however few they are, and notes the arcs that they cannot vouch for. */
    public void startDespiteGaps(Cursor from, Token last, ArcGaps noted) {
        gaps = Optional.of(noted);
        run.narrow();
        asksAll = true;
        start(from, last);
    }

    /** What was read so far is a valid page. */
    @Override
    public void abandon() {
        if (hasAdvanced) {
            deliver(Optional.of(cursor));
        } else if (end()) {
            Receipt receipt = attempt.quorum.receipt(attempt.placement.epoch());
            completion.onFailure(new UnavailableException(
                    "The iteration requires R = " + receipt.required() + " owners of its next arc: " + receipt.summary()
                            + ". " + Failures.advice(receipt, node.membership())
                            + "Then continue with the same cursor.",
                    receipt));
        }
    }

    private void ask() {
        if (isUnderway()) {
            node.ring()
                    .placeAgain(keyspace, cursor.first())
                    .ifPresentOrElse(
                            placement -> {
                                attempt = new Attempt(placement);
                                attempt.start();
                            },
                            this::abandon);
        }
    }

    private Message messageOf(ScanRequest request) {
        return isOfClient && node.ring().featureLevel() >= FeatureLevel.FIFTH
                ? new ClientScanRequest(request)
                : request;
    }

    /** A majority does not overlap a W that is less than half of N. */
    private GetCommand levelIn(ReplicaSet owners) {
        int overlapping = owners.copies() - owners.writes() + 1;
        return asksAll && overlapping > owners.majority()
                ? level.at(ReadOptions.of(overlapping), level.timeoutMillis())
                : level;
    }

    private void deliver(Optional<Cursor> next) {
        if (end()) {
            completion.onResult(new Chunk<>(found, next));
        }
    }

    private boolean end() {
        return node.inFlight().ended(this);
    }

    /** The rest of one arc, or a run of arcs with the same owners, under one ring. */
    private final class Attempt {
        private final Placement placement;
        private final ReadQuorum quorum;
        private final Token last;
        private final Deque<Integer> unasked = new ArrayDeque<>();
        private final List<PageReply> pages = new ArrayList<>();
        private final Map<NodeId, ReplicaStatus> statuses = new TreeMap<>();
        private int reachable;
        private int failures;
        private boolean isOver;

        Attempt(Placement placement) {
            this.placement = placement;
            this.quorum = levelIn(placement.replicas().read()).quorum(keyspace, placement);
            this.last = Collections.min(List.of(run.lastToken(cursor.first(), placement), lastToken));
        }

        void start() {
            if (isByConsensus
                    && gaps.isEmpty()
                    && new LostArcs(node.ring().agreed()).overlaps(keyspace.name(), cursor.first(), last)) {
                if (hasAdvanced) {
                    deliver(Optional.of(cursor));
                } else if (end()) {
                    completion.onFailure(LostArcs.refusal(keyspace.name()));
                }
                return;
            }
            int[] order = reads.order(placement.readers());
            Arrays.stream(order).forEach(unasked::add);
            quorum.askOnly(order);
            if (quorum.verdict() == Verdict.IMPOSSIBLE && gaps.isEmpty()) {
                abandon();
                return;
            }
            reachable = unasked.size();
            Steps replies = new Steps();
            IntStream.range(0, asksAll ? reachable : quorum.required()).forEach(any -> askNext(replies.add()));
            replies.then(this::conclude);
        }

        /** @param ended runs when this owner, or one in its place, has sent a page, or when the others are enough */
        private void askNext(Runnable ended) {
            int index = unasked.remove();
            RingMember owner = placement.readers().get(index);
            quorum.asked(index);
            node.ask(
                    owner,
                    Math.max(1, level.timeoutMillis() / TIMEOUT_SHARES),
                    id -> messageOf(new ScanRequest(
                            id,
                            placement.epoch(),
                            keyspace.wireName(),
                            cursor.first(),
                            cursor.afterKey(),
                            last,
                            cursor.isKeysOnly())),
                    PageReply.class,
                    reply -> onReply(index, reply, ended));
        }

        private void onReply(int index, Optional<PageReply> reply, Runnable ended) {
            if (isOver || !isUnderway()) {
                return;
            }
            ReplicaStatus status = reply.map(PageReply::status).orElse(ReplicaStatus.FAILED);
            if (reply.isPresent() && status != ReplicaStatus.DONE && run.narrow()) {
                isOver = true;
                ask();
                return;
            }
            statuses.put(placement.readers().get(index).node(), status);
            boolean counts =
                    isByConsensus && gaps.isEmpty() ? status == ReplicaStatus.DONE : ScanHandler.counts(status);
            if (status == ReplicaStatus.DONE) {
                quorum.answered(index, true);
            } else if (counts) {
                quorum.answeredInDoubt(index);
            } else if (reply.isPresent()) {
                quorum.refused(index);
            }
            node.learnIfRefused(placement.readers().get(index), status);
            reply.filter(any -> counts).ifPresentOrElse(pages::add, () -> failures++);
            if (node.ring().epoch() != placement.epoch()
                    || gaps.isEmpty() && reachable - failures < quorum.required()) {
                isOver = true;
                node.after(PAUSE_MILLIS, PageScan.this::ask);
            } else if (counts || unasked.isEmpty()) {
                ended.run();
            } else {
                askNext(ended);
            }
        }

        private void conclude() {
            long proven = pages.stream()
                    .filter(page -> page.status() == ReplicaStatus.DONE)
                    .count();
            if (refusesDoubt && (placement.isInDoubt() || proven < quorum.required())) {
                end();
                completion.onFailure(new GuaranteeNotMetException(
                        "A range of keyspace '" + keyspace.name()
                                + "' is in doubt, so acknowledged writes may be missing."
                                + " See kv:repair --doubts, and accept the possible loss with kv:repair --accept-loss or kv:export --accept-missing.",
                        AnnulusException.Effect.NOT_APPLIED,
                        quorum.receipt(placement.epoch())));
                return;
            }
            if (!hiding.isEmpty()
                    && !new ArcGaps(node, hiding).judge(keyspace, placement, cursor.first(), last, statuses)) {
                end();
                completion.onFailure(new UnavailableException(
                        "An owner does not reply, and nodes " + hiding
                                + " may hide writes that it has acknowledged. Start them, and wait for the stand-ins again.",
                        quorum.receipt(placement.epoch())));
                return;
            }
            int foundBefore = found.size();
            long bytesBefore = bytes;
            Optional<Entry> cut;
            try {
                cut = join(gaps.map(noted -> noted.judge(keyspace, placement, cursor.first(), last, statuses))
                        .orElse(true));
            } catch (CorruptRecordException e) {
                end();
                completion.onFailure(Failures.notApplied(e, quorum.receipt(placement.epoch())));
                return;
            }
            if (cut.isEmpty() && last.equals(lastToken)) {
                deliver(Optional.empty());
                return;
            }
            hasAdvanced = true;
            run.filled(Math.max(
                    (double) (found.size() - foundBefore) / MOST_RECORDS,
                    (double) (bytes - bytesBefore) / LargeReads.PAGE_BYTES));
            cursor = cut.map(entry -> cursor.at(entry.token(), entry.key()))
                    .orElseGet(() -> cursor.at(new Token(last.high() + 1, 0), new byte[0]));
            boolean isLate = node.millisSince(startNanos) > level.timeoutMillis() / TIMEOUT_SHARES;
            if (cut.isPresent() || isLate || found.size() >= MOST_RECORDS / 2 || bytes >= LargeReads.PAGE_BYTES / 2) {
                deliver(Optional.of(cursor));
            } else {
                ask();
            }
        }

        /**
         * Adds the joined records to the page. Returns the last one if the arc has more.
         *
         * @param hasQuorum without one, consensus cannot decide, and the value of the highest ballot must do
         */
        private Optional<Entry> join(boolean hasQuorum) {
            Optional<Entry> cut = pages.stream()
                    .filter(PageReply::more)
                    .map(page -> page.entries().get(page.entries().size() - 1))
                    .min(ORDER);
            NavigableMap<Entry, byte[]> joined = new TreeMap<>(ORDER);
            pages.forEach(
                    page -> page.entries().forEach(entry -> joined.merge(entry, entry.record(), versioning::join)));
            Set<Entry> open = isByConsensus && hasQuorum ? undecided() : Set.of();
            Receipt receipt = reads.eligibility().checked(quorum.receipt(placement.epoch()));
            for (Map.Entry<Entry, byte[]> each :
                    cut.map(entry -> joined.headMap(entry, true)).orElse(joined).entrySet()) {
                found.add(new Scanned(each.getKey().key(), each.getValue(), receipt, !open.contains(each.getKey())));
                bytes += each.getValue().length;
                if (found.size() == MOST_RECORDS) {
                    return Optional.of(each.getKey());
                }
            }
            return cut;
        }

        /**
         * A value is decided if a majority has accepted it under one ballot. While the arc moves, that takes a majority of each set of owners, and
         * the absence of an expired value has to be decided first. An open round may have renewed the value before it expired.
         * Without a confirmed time, any value with an expiry may have expired.
         */
        private Set<Entry> undecided() {
            NavigableMap<Entry, List<AcceptorState>> states = new TreeMap<>(ORDER);
            pages.forEach(page -> page.entries()
                    .forEach(entry -> states.computeIfAbsent(entry, any -> new ArrayList<>())
                            .add(versioning.decode(entry.record()))));
            boolean isMoving = placement.replicas().write().size() > 1;
            long nowMillis = node.time().isConfirmed() ? node.time().millis() : Long.MAX_VALUE;
            states.values()
                    .removeIf(all -> !isMoving
                            && all.size() == pages.size()
                            && all.stream().noneMatch(PageScan::mayBeRenewed)
                            && AcceptorState.showOneValue(all, nowMillis));
            return states.keySet();
        }
    }

    private static boolean mayBeRenewed(AcceptorState state) {
        return state.value().value().isEmpty()
                && state.value().expiryMillis() != 0
                && !state.promised().equals(state.accepted());
    }
}
