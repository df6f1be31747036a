package io.annulus.replication.tombstone;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.message.ForgetRequest;
import io.annulus.api.message.ForgetRequest.Tombstone;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Completion;
import io.annulus.api.version.Versioning;
import io.annulus.replication.context.KeyspaceState;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.context.Retention;
import io.annulus.replication.journal.KeyLog;
import io.annulus.replication.journal.LoggedKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/**
 * One pass over the tombstones of which this node is the first owner. Each goes through three steps, and different tombstones are in
 * different steps at the same time:
 *
 * <ol>
 *   <li>All owners confirm that they hold the identical tombstone ({@link PurgeScan}). From then on none of them can hold a value that
 *       it replaced. The tombstone waits in a log on disk.
 *   <li>The quiet time passes, and every node then says that it stores no hints ({@link HintClearance}). The replaced values now exist
 *       nowhere.
 *   <li>All owners purge it. One that is not reached keeps it and returns it through anti-entropy, and a later round purges it.
 * </ol>
 *
 * <p>Under another ring the round ends, and what was agreed is void. Owned by the event loop.
 */
final class ForgetRound implements PurgeScan.Round {
    /** Enough for 15 million keys of 24 bytes, which is the quiet time at the full rate. */
    private static final long MOST_WAITING_BYTES = 512 << 20;

    /** Each of the first and the third step handles at most 32,000 tombstones a second. */
    private static final long NANOS_PER_TOMBSTONE = 31_250;

    private static final int LOOK_MILLIS = 1_000;
    private static final int READ_PAGES = 16;

    /** Tombstones wait together for this part of the quiet time, so that a large ring is asked for its hints rarely. */
    private static final int GROUPS_PER_QUIET_TIME = 10;

    private static final long GIVE_UP_NANOS = TimeUnit.HOURS.toNanos(1);

    /** Receives the progress of a round. */
    interface Teller {
        /** Reports the tombstones purged since the last report, those still waiting, and what holds up others. */
        void tell(int gone, long waiting, String problem);

        /** The round has scanned everything under a stable ring and removed what this node no longer owns. */
        void cleanedUp();

        /** @param isComplete whether nothing held it up */
        void ended(boolean isComplete);
    }

    /** What outlasts the rounds. */
    record Means(
            NodeContext node,
            Versioning versioning,
            Retention retention,
            ForgetHandler handler,
            KeyLog log,
            Map<String, Token> positions) {}

    /** The tombstones before a position of the log, and the end of their quiet time. */
    private record Group(long end, long quietEndNanos) {}

    private final NodeContext node;
    private final Means means;
    private final HintClearance clearance;
    private final Teller teller;
    private final OwnerPoll owners;
    private final PurgeScan scan;
    private final Deque<Group> groups = new ArrayDeque<>();
    private long position;
    private long groupedNanos;
    private long waiting;
    private boolean isScanned;
    private boolean isWhole;
    private String problem = "";
    private Cancellable timer = () -> {};
    private Cancellable grouping = () -> {};
    private boolean closed;

    ForgetRound(Means means, HintClearance clearance, Teller teller) {
        this.node = means.node();
        this.means = means;
        this.clearance = clearance;
        this.teller = teller;
        this.owners = new OwnerPoll(node, node.ring().epoch(), this::hindered);
        this.scan = new PurgeScan(node, means.versioning(), means.retention(), owners, means.positions(), this);
        this.position = means.log().end();
        this.groupedNanos = node.now();
    }

    /** The rest after a page: at least as long as it took, which leaves half of a busy node's time to requests. */
    static long pauseNanos(long tookNanos, int tombstones) {
        return Math.max(tookNanos, tombstones * NANOS_PER_TOMBSTONE - tookNanos);
    }

    /** Call it only while the log {@linkplain KeyLog#isWritten is written}, so that no entry of an earlier round is in this one. */
    void start() {
        scan.start();
        group();
        look();
    }

    void close() {
        closed = true;
        timer.cancel();
        grouping.cancel();
        scan.close();
    }

    @Override
    public void agreed(KeyspaceState keyspace, Tombstone tombstone) {
        means.log().add(new LoggedKey(keyspace.name(), tombstone.key(), tombstone.digest()));
        waiting++;
    }

    @Override
    public boolean isFull() {
        return means.log().end() - position >= MOST_WAITING_BYTES;
    }

    @Override
    public void hindered(String why) {
        problem = why;
    }

    @Override
    public void scanned(boolean isAll) {
        isScanned = true;
        isWhole = isAll;
    }

    /** Everything before the log's end was agreed before now. */
    private void group() {
        grouping = node.after(LOOK_MILLIS, this::group);
        long quietNanos = TimeUnit.MILLISECONDS.toNanos(means.retention().quietMillis());
        boolean isDue = isScanned || node.now() - groupedNanos >= quietNanos / GROUPS_PER_QUIET_TIME;
        if (isDue
                && means.log().end()
                        > (groups.isEmpty() ? position : groups.getLast().end())) {
            groups.add(new Group(means.log().end(), node.now() + quietNanos));
            groupedNanos = node.now();
        }
    }

    private void look() {
        if (closed) {
            return;
        }
        if (!owners.isSettled()
                || isScanned
                        && means.log().isWritten()
                        && position >= means.log().end()) {
            end(isWhole && owners.isSettled());
        } else if (groups.isEmpty() || groups.getFirst().quietEndNanos() - node.now() > 0) {
            teller.tell(0, waiting, problem);
            timer = node.after(LOOK_MILLIS, this::look);
        } else {
            clear(groups.getFirst());
        }
    }

    private void clear(Group group) {
        Set<NodeId> missing = clearance.missing(group.quietEndNanos());
        if (missing.isEmpty()) {
            read(group);
            return;
        }
        clearance.ask(missing, () -> {
            Set<NodeId> still = clearance.missing(group.quietEndNanos());
            if (closed || still.isEmpty()) {
                look();
                return;
            }
            String why = "nodes " + still + " may still hold hints or have not replied";
            if (node.now() - group.quietEndNanos() < GIVE_UP_NANOS) {
                teller.tell(0, waiting, why);
                timer = node.after(2L * LOOK_MILLIS, this::look);
            } else {
                problem = why;
                end(false);
            }
        });
    }

    private void read(Group group) {
        means.log()
                .read(
                        position,
                        group.end(),
                        READ_PAGES,
                        Completion.of(
                                batch -> {
                                    position = batch.next();
                                    if (position >= group.end()) {
                                        groups.removeFirst();
                                        means.log().checkpoint(position, new byte[0]);
                                    }
                                    purge(new ArrayDeque<>(batch.entries()));
                                },
                                failure -> {
                                    problem = "the list of waiting tombstones cannot be read: " + failure.getMessage();
                                    end(false);
                                }));
    }

    private void purge(Deque<LoggedKey> left) {
        if (closed || left.isEmpty() || !owners.isSettled()) {
            look();
            return;
        }
        String name = left.getFirst().keyspace();
        List<Tombstone> page = new ArrayList<>();
        while (page.size() < ForgetRequest.MOST
                && !left.isEmpty()
                && left.getFirst().keyspace().equals(name)) {
            LoggedKey next = left.removeFirst();
            page.add(new Tombstone(next.key(), next.hash()));
        }
        long began = node.now();
        IntConsumer ended = gone -> {
            if (!closed) {
                waiting -= page.size();
                teller.tell(gone, waiting, problem);
                timer = node.loop().schedule(pauseNanos(node.now() - began, page.size()), () -> purge(left));
            }
        };
        node.keyspaces()
                .find(name)
                .ifPresentOrElse(
                        keyspace -> owners.ask(keyspace, page, true, purged -> means.handler()
                                .handle(keyspace, true, page, kept -> ended.accept(page.size() - kept.size()))),
                        () -> ended.accept(0));
    }

    private void end(boolean isComplete) {
        if (closed) {
            return;
        }
        close();
        if (isScanned && isWhole && owners.isSettled()) {
            teller.cleanedUp();
        }
        if (means.log().end() > means.log().first()) {
            means.log().checkpoint(means.log().end(), new byte[0]);
        }
        teller.tell(0, 0, problem);
        teller.ended(isComplete && problem.isEmpty());
    }
}
