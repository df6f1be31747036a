package io.annulus.replication.keyspace.feed;

import io.annulus.api.ring.Token;
import io.annulus.replication.node.context.InFlightOperation;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Routes;
import io.annulus.replication.replica.Answer;
import io.annulus.replication.replica.LocalReplica;
import io.annulus.replication.replica.journal.ChangeLog;
import io.annulus.replication.replica.journal.FeedOffsets;
import io.annulus.replication.replica.journal.KeyLog;
import io.annulus.spi.message.FeedPositionReply;
import io.annulus.spi.message.FeedSliceRequest;
import io.annulus.spi.message.PageReply;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.message.Verb;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.Sender;
import io.annulus.spi.storage.Entry;
import io.annulus.support.loop.Completions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Answers with a page of this node's change log and the outline of each key's record, or tells a probe when there is a page. Owned by the event loop. */
public final class FeedHandler {
    private static final int MOST_ENTRIES = 256;

    /** The reader fetches the value of every key, so a page has no more keys than fit into this at their greatest size. */
    private static final int VALUE_BYTES = 64 << 20;

    private static final int MOST_READING = 256;

    /** Further probes are answered at once, so their readers poll. */
    private static final int MOST_WAITING = 10_000;

    /** How often in a row a request reads the log, to get past repeated keys and those of other keyspaces and slices. */
    private static final int MOST_SCANS = 16;

    /** The pause of a waiting probe that has found only such keys. */
    private static final int SKIP_MILLIS = 50;

    private static final ByteBuffer GAP_MARK = ByteBuffer.allocate(0);

    private final NodeContext node;
    private final LocalReplica local;
    private final ChangeLog log;

    /** The probes that wait for the log to grow. */
    private final Set<Reply> parked = new LinkedHashSet<>();

    private int reading;
    private int waiting;

    /** The reads of the log in flight. Waiting probes pause while there are {@link #MOST_READING}. */
    private int scanning;

    public FeedHandler(NodeContext node, LocalReplica local, ChangeLog log) {
        this.node = node;
        this.local = local;
        this.log = log;
    }

    public void register(Routes routes) {
        routes.on(Verb.FEED_SLICE_REQUEST, FeedSliceRequest.class, this::onRequest);
        routes.replies(Verb.FEED_POSITION_REPLY, FeedPositionReply.class, FeedPositionReply::requestId);
        log.onGrowth(this::wake);
    }

    static int pageKeys(KeyspaceState keyspace) {
        return Math.min(
                MOST_ENTRIES, VALUE_BYTES / Math.max(1, keyspace.settings().maxValueBytes()));
    }

    private void onRequest(Sender from, FeedSliceRequest request) {
        Optional<KeyspaceState> keyspace = node.keyspaces().findOnWire(request.keyspace());
        if (keyspace.isEmpty()) {
            // As during a start or stop. The node takes no writes, so it counts like one that is down.
            refuse(from, request, ReplicaStatus.FAILED);
        } else if (!keyspace.get().rules().hasFeed()) {
            refuse(from, request, ReplicaStatus.UNKNOWN_KEYSPACE);
        } else if (reading >= MOST_READING
                || !local.whenChecked(() -> new Reply(from, request, keyspace.get()).start())) {
            refuse(from, request, ReplicaStatus.OVERLOADED);
        }
    }

    private void wake() {
        if (!parked.isEmpty()) {
            List.copyOf(parked).forEach(probe -> probe.scanIn(0));
            parked.clear();
        }
    }

    private void refuse(Sender to, FeedSliceRequest request, ReplicaStatus status) {
        node.send(to.endpoint(), new PageReply(request.requestId(), status, 0, 0, false, false, List.of()));
    }

    private final class Reply {
        private final Sender to;
        private final FeedSliceRequest request;

        private final KeyspaceState keyspace;
        private final int mostKeys;
        private final boolean mayWait;
        private final long endNanos;
        private final Set<ByteBuffer> keys = new LinkedHashSet<>();
        private final List<Entry> entries = new ArrayList<>();
        private Optional<InFlightOperation> pause = Optional.empty();
        private long position;
        private boolean hasGap;
        private boolean hasSkipped;

        Reply(Sender to, FeedSliceRequest request, KeyspaceState keyspace) {
            this.to = to;
            this.request = request;

            this.keyspace = keyspace;
            this.mostKeys = Math.max(0, Math.min(request.mostKeys(), pageKeys(keyspace)));
            this.mayWait = mostKeys == 0 && request.waitMillis() > 0 && waiting < MOST_WAITING;
            this.endNanos =
                    node.now() + TimeUnit.MILLISECONDS.toNanos(Math.min(request.waitMillis(), FeedWaits.MOST_MILLIS));
            this.position = request.from() < 0 ? log.end() : log.positionOf(request.from());
        }

        void start() {
            count(1);
            scan(1);
        }

        private void count(int change) {
            if (mayWait) {
                waiting += change;
            } else {
                reading += change;
            }
        }

        /** A probe begins with one entry, which usually ends it. */
        private void scan(int number) {
            if (mayWait && scanning >= MOST_READING && position < log.end()) {
                scanIn(SKIP_MILLIS);
                return;
            }
            int probed = hasSkipped ? MOST_ENTRIES : 1;
            int most = mostKeys == 0 ? probed : mostKeys - keys.size();
            scanning++;
            log.read(
                    position,
                    most,
                    Completions.after(
                            () -> scanning--,
                            Completion.of(
                                    batch -> take(batch, most, number),
                                    failure -> fail(LocalReplica.statusOf(failure)))));
        }

        private void take(KeyLog.Batch batch, int most, int number) {
            batch.entries().stream()
                    .filter(entry -> entry.keyspace().equals(keyspace.name()))
                    .filter(entry -> entry.key().length == 0
                            || isInSlice(Token.of(entry.key()).high()))
                    .forEach(entry -> keys.add(ByteBuffer.wrap(entry.key())));
            boolean isBroken = keys.remove(GAP_MARK) || !batch.isWhole();
            if (mostKeys == 0 && (isBroken || !keys.isEmpty())) {
                send(true);
                return;
            }
            hasGap |= isBroken;
            hasSkipped |= !batch.entries().isEmpty();
            position = batch.next();
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(endNanos - node.now());
            if (batch.entries().size() >= most && keys.size() <= mostKeys / 2 && number < MOST_SCANS) {
                scan(number + 1);
            } else if (!mayWait || leftMillis <= 0 || node.isClosed()) {
                addNext(keys.iterator());
            } else if (batch.entries().isEmpty() && number == 1) {
                parked.add(this);
                scanIn(leftMillis);
            } else {
                scanIn(SKIP_MILLIS);
            }
        }

        private boolean isInSlice(long high) {
            return Long.compareUnsigned(high, request.firstHigh()) >= 0
                    && Long.compareUnsigned(high, request.lastHigh()) <= 0;
        }

        void scanIn(long millis) {
            pause.ifPresent(node.inFlight()::ended);
            Runnable due = () -> {
                parked.remove(this);
                scan(1);
            };
            pause = Optional.of(node.inFlight().delay(millis, due, () -> fail(ReplicaStatus.FAILED)));
        }

        /** Reads one record at a time, because each may be large. */
        private void addNext(Iterator<ByteBuffer> left) {
            if (!left.hasNext()) {
                send(position < log.end());
                return;
            }
            byte[] key = left.next().array();
            Token token = Token.of(key);
            local.read(keyspace, token, key, false, false, node.ring().epoch(), answer -> {
                boolean isOwner = isOwner(token);
                if (isOwner && !answer.isDone()) {
                    // This may be the only copy, and repair will spread it without an entry in any log.
                    fail(answer.status());
                    return;
                }
                entries.add(new Entry(token, key, isOwner ? outlineOf(answer) : new byte[0]));
                node.loop().execute(() -> addNext(left));
            });
        }

        private void send(boolean more) {
            count(-1);
            long storeId = node.membership().self().storeId();
            long next = position == FeedOffsets.LOST ? request.from() : log.offsetOf(position);
            node.send(
                    to.endpoint(),
                    entries.isEmpty() && !hasGap
                            ? new FeedPositionReply(request.requestId(), storeId, next, more)
                            : new PageReply(
                                    request.requestId(), ReplicaStatus.DONE, storeId, next, more, hasGap, entries));
        }

        private void fail(ReplicaStatus status) {
            count(-1);
            parked.remove(this);
            refuse(to, request, status);
        }

        /** The reader will insist on what an outline shows, so only a current owner gives one. */
        private boolean isOwner(Token token) {
            return node.ring()
                    .placeAgain(keyspace, token)
                    .filter(placement -> placement.isReader(node.self()))
                    .isPresent();
        }

        private byte[] outlineOf(Answer answer) {
            return answer.record()
                    .filter(local::isSound)
                    .map(local.versioning()::outline)
                    .orElse(new byte[0]);
        }
    }
}
