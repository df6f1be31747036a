package io.annulus.replication.keyspace.operation;

import io.annulus.api.AnnulusException;
import io.annulus.api.LoadStatus;
import io.annulus.api.Operation;
import io.annulus.api.OperationFigures;
import io.annulus.api.OverloadedException;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.Sibling;
import io.annulus.api.TimedRead;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteResult;
import io.annulus.api.cluster.NodeId;
import io.annulus.replication.node.client.Access;
import io.annulus.replication.node.client.OpenOperation;
import io.annulus.replication.node.client.StoreStage;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.WindowTurn;
import io.annulus.replication.node.load.Admission;
import io.annulus.replication.node.load.OperationTimes;
import io.annulus.replication.node.load.Window;
import io.annulus.replication.replica.fence.WriteIds;
import io.annulus.spi.health.LoopFault;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Admits consumers' operations and queues them on the event loop. A refused operation has had no effect. Any
 * thread.
 */
public final class Operations {

    /** With more in flight, one callback thread that wakes all callers costs the event loop less than waking each. */
    private static final int FEW_CALLS = 2;

    private final NodeContext node;
    private final Admission admission;
    private final LongSupplier discarded;
    private final WriteIds writeIds;
    private final KeySamples samples;
    private final LongAdder answeredLocally = new LongAdder();
    private final HeldCalls held;

    /** The operations that have reached the event loop, which owns this. */
    private long arrived;

    private final Map<String, OperationTimes> times = new ConcurrentHashMap<>();

    /** Operations whose consumers wait, where a thread other than the loop can find them. */
    private final Set<Task<?>> unanswered = ConcurrentHashMap.newKeySet();

    public Operations(NodeContext node, Admission admission, LongSupplier discarded, WriteIds writeIds) {
        this.node = node;
        this.admission = admission;
        this.discarded = discarded;
        this.writeIds = writeIds;
        this.samples = new KeySamples(node);
        this.held = new HeldCalls(node);
        readForIds();
    }

    /** Publishes the current timestamp and ring epoch for new write ids. Event loop only. */
    public void readForIds() {
        writeIds.read(node.clock(), node.ring().epoch());
    }

    /** The load of this node, with what only the event loop counts. */
    public LoadStatus load(long allReads, long extraReads) {
        return new LoadStatus(
                admission.operations(),
                admission.limit(),
                admission.bytes(),
                admission.refused(),
                allReads + answeredLocally.sum(),
                extraReads,
                discarded.getAsLong());
    }

    public KeySamples samples() {
        return samples;
    }

    /** Counts a read that was answered on its caller's thread. */
    public void readLocally(String keyspace, Access access, long tookNanos, ReadResult result) {
        access.readLocally(tookNanos, Task.valueBytes(result));
        timesOf(keyspace).readLocally(tookNanos);
        answeredLocally.increment();
    }

    /** Counts a step of an operation. Event loop only. */
    void succeeded(String keyspace, Operation kind, long tookNanos, int timeoutMillis) {
        timesOf(keyspace).succeeded(kind, tookNanos);
        node.failingCalls().succeeded(keyspace);
        admission.ended(node.now(), tookNanos, 0, timeoutMillis * 1_000_000L);
        readForIds();
    }

    /** Counts the refusal of an admitted operation that could not start in time. Event loop only. */
    OverloadedException tooBusy(Access access, long queuedMillis, int timeoutMillis) {
        access.expired();
        return new OverloadedException(
                "The operation was queued for " + queuedMillis + " ms of its timeout of " + timeoutMillis
                        + " ms, and the node is too busy to serve it in time. It was not applied; retry later.",
                Receipt.none(0),
                admission.retryAfterMillis());
    }

    OperationTimes timesOf(String keyspace) {
        OperationTimes known = times.get(keyspace);
        return known == null ? times.computeIfAbsent(keyspace, name -> new OperationTimes()) : known;
    }

    /** How operations of keyspaces went. */
    public List<OperationFigures> figures(Collection<String> keyspaces) {
        return keyspaces.stream()
                .flatMap(name -> timesOf(name).figures(name).stream())
                .toList();
    }

    /** What runs on the loop. */
    public interface Body<T> {
        void run(KeyspaceState keyspace, int leftMillis, Running<T> done);
    }

    /** Refuses on the caller's thread, so that a flood of requests does not delay the admitted ones. */
    public <T> void submit(
            Asked asked, Access access, long bytes, int timeoutMillis, StoreStage<T> stage, Body<T> body) {
        Task<T> task = new Task<>(asked, access, bytes, timeoutMillis, stage, body);
        Optional<AnnulusException> refusal = Failures.loopDown(node.loop());
        if (refusal.isEmpty()) {
            refusal = access.enter(bytes);
        }
        if (refusal.isPresent()) {
            countFailure(asked, access, refusal.get());
            // A callback that waited for room would keep its consumer's callbacks blocked.
            if (refusal.get() instanceof OverloadedException && access.blocked().isEmpty()) {
                stage.refusedForRoom(() -> node.failingCalls().retried(asked.keyspace()));
            }
            stage.completeExceptionally(refusal.get());
            return;
        }
        unanswered.add(task);
        if (!node.loop().tryExecuteAdmitted(task)) {
            unanswered.remove(task);
            access.leave(bytes);
            AnnulusException notQueued = Failures.notQueued(node.loop(), admission.retryAfterMillis());
            countFailure(asked, access, notQueued);
            stage.completeExceptionally(notQueued);
        }
    }

    /** A consumer that goes on calling after it has released its handle has only itself to blame, and the reads of watches are no calls. */
    private void countFailure(Asked asked, Access access, Throwable cause) {
        if (!access.isClosed() && !access.isOfWatches()) {
            node.failingCalls().failed(asked.keyspace(), cause);
        }
    }

    /** Fails what is in flight, because deadlines are timers of the loop and cannot fire; not on the loop. */
    public void onLoopFault(LoopFault fault) {
        for (Task<?> task : unanswered) {
            if (unanswered.remove(task)) {
                task.stage.deliverFailure(task.asked.cutOff(fault));
            }
        }
    }

    /** One admitted operation. Its timeout runs from the consumer's call. */
    private final class Task<T> extends OpenOperation implements Runnable, Running<T> {

        private final Asked asked;
        private final Access access;
        private final long bytes;
        private final int timeoutMillis;
        private final StoreStage<T> stage;
        private final Body<T> body;
        private final long beginNanos = node.now();

        /** Whether the consumer has its result or error; a later one is dropped. */
        private boolean ended;

        private boolean isStarted;
        private long number;
        private Optional<WindowTurn> place = Optional.empty();
        private Optional<WindowTurn> turn = Optional.empty();

        /** How long it waited for the loop and for its places. */
        private long queuedNanos;

        Task(Asked asked, Access access, long bytes, int timeoutMillis, StoreStage<T> stage, Body<T> body) {
            this.asked = asked;
            this.access = access;
            this.bytes = bytes;
            this.timeoutMillis = timeoutMillis;
            this.stage = stage;
            this.body = body;
        }

        @Override
        public void run() {
            if (access.isClosed() || node.isClosed()) {
                onFailure(node.isClosed() ? Failures.notServed(node, asked.keyspace()) : access.gone());
                return;
            }
            if (!asked.compound()) {
                long now = node.now();
                node.loop().background().noteClients(now, now - beginNanos, 1);
            }
            access.begin(this);
            number = arrived++;
            place = Optional.of(
                    new WindowTurn(node, access.running(asked.onlyReads()), 0, timeoutNanos(), own -> pace()));
            place.get().take(patienceNanos());
        }

        /** An update joins the window of writes only when it starts, so no later put may do that while the update waits for its keyspace. */
        private void pace() {
            if (ended || !hasWaitedInVain() && isHeld(this::pace)) {
                return;
            }
            Optional<Window> window = window();
            if (window.isPresent() && !hasWaitedInVain()) {
                turn = Optional.of(new WindowTurn(node, window.get(), bytes, timeoutNanos(), own -> dequeue()));
                turn.get().take(patienceNanos());
            } else {
                dequeue();
            }
        }

        private Optional<Window> window() {
            if (asked.isWrite()) {
                return Optional.of(access.window());
            }
            return asked.isPage()
                    ? Optional.of(access.reads().pages())
                    : access.reads().window().filter(any -> asked.isRead());
        }

        private boolean isHeld(Runnable again) {
            return held.takes(asked.keyspace(), number, latestNanos() - node.now(), again);
        }

        private void dequeue() {
            queuedNanos = node.now() - beginNanos;
            // The results of a long queue of reads must not pile up behind slow callbacks.
            Optional<AnnulusException> refusal = asked.isRead() || asked.isPage() ? access.blocked() : Optional.empty();
            refusal.ifPresentOrElse(this::onFailure, this::start);
        }

        private boolean hasWaitedInVain() {
            return place.get().hasEnded() || turn.isPresent() && turn.get().hasEnded();
        }

        private long timeoutNanos() {
            return timeoutMillis * 1_000_000L;
        }

        /** Until when it waits for its places. */
        private long patienceNanos() {
            return beginNanos + (asked.mayWrite() ? timeoutNanos() / 2 : timeoutNanos() / 5 * 4);
        }

        /** A write that starts with little time left would likely end with an unknown outcome. */
        private long latestNanos() {
            return beginNanos + timeoutMillis * (asked.isWrite() ? 500_000L : 1_000_000L);
        }

        private void start() {
            if (ended || isHeld(this::start)) {
                return;
            }
            Optional<KeyspaceState> state = node.keyspaces().find(asked.keyspace());
            long now = node.now();
            int leftMillis = timeoutMillis - (int) ((now - beginNanos) / 1_000_000);
            if (state.isEmpty() || node.isClosed()) {
                onFailure(Failures.notServed(node, asked.keyspace()));
            } else if (asked.mayWrite() && node.keyspaces().isReplicaOnly(asked.keyspace())) {
                onFailure(Failures.withoutSettings(asked.keyspace()));
            } else if (now - latestNanos() >= 0 || hasWaitedInVain()) {
                onFailure(tooBusy(access, timeoutMillis - leftMillis, timeoutMillis));
            } else {
                isStarted = true;
                node.loop().background().noteBacklog(now, now - beginNanos);
                try {
                    body.run(state.get(), leftMillis, this);
                } catch (AnnulusException e) {
                    onFailure(e);
                } catch (RuntimeException e) {
                    // A bug; the loop tells of it, and the consumer does not wait for ever.
                    onFailure(e);
                    throw e;
                }
            }
        }

        @Override
        public void onResult(T result) {
            if (ended) {
                return;
            }
            end();
            long now = node.now();
            access.times().succeeded(asked.operation(), now - beginNanos);
            if (asked.isRead()) {
                access.reads().answered(answerBytesOf(result));
            }
            access.moved(asked.operation() == Operation.GET ? 0 : bytes, valueBytes(result));
            if (!asked.compound()) {
                timesOf(asked.keyspace()).succeeded(asked.operation(), now - beginNanos);
                node.failingCalls().succeeded(asked.keyspace());
                if (!hasWaitedForOthers(result)) {
                    measure(now);
                }
                readForIds();
            }
            if (unanswered.remove(this)) {
                if (unanswered.size() < FEW_CALLS) {
                    stage.deliverToWaiter(result);
                } else {
                    stage.deliver(result);
                }
            }
            access.ended(this);
        }

        @Override
        public void onFailure(Throwable failure) {
            if (ended) {
                return;
            }
            end();
            long now = node.now();
            Throwable cause = hasLostItsTimeInQueues(failure, now)
                    ? tooBusy(access, queuedNanos / 1_000_000, timeoutMillis)
                    : failure;
            access.times().failed(asked.operation(), now - beginNanos, cause);
            if (!asked.compound()) {
                timesOf(asked.keyspace()).failed(asked.operation(), now - beginNanos, cause);
                countFailure(asked, access, cause);
                if (cause instanceof OverloadedException || hasTimedOutOnLiveOwners(cause, now)) {
                    measure(now);
                }
            }
            if (unanswered.remove(this)) {
                stage.deliverFailure(node.knownCauses().explain(cause));
            }
            access.ended(this);
        }

        @Override
        public void standAside() {
            leavePlaces(false);
        }

        private void leavePlaces(boolean hasRun) {
            turn.ifPresent(own -> own.end(hasRun));
            place.ifPresent(own -> own.end(hasRun));
        }

        private void end() {
            ended = true;
            leavePlaces(isStarted);
            access.leave(bytes);
            if (!asked.compound()) {
                long now = node.now();
                long waitedNanos = isStarted ? queuedNanos : now - beginNanos;
                node.loop().delays().requestEnded(asked.keyspace(), asked.operation(), beginNanos, waitedNanos, now);
            }
        }

        /** Its error would blame the owners. */
        private boolean hasLostItsTimeInQueues(Throwable failure, long now) {
            return isStarted
                    && queuedNanos > timeoutNanos() / 2
                    && asked.operation() != Operation.OUTCOME
                    && failure instanceof UnavailableException
                    && hasTimedOutOnLiveOwners(failure, now);
        }

        @Override
        protected void giveUp() {
            onFailure(isStarted ? asked.givenUp(access) : access.gone());
        }

        private static Object untimed(Object result) {
            return result instanceof TimedRead timed ? timed.result() : result;
        }

        /** Other results, such as CRDTs, count as the node's recent records. */
        private long answerBytesOf(Object result) {
            return untimed(result) instanceof ReadResult ? valueBytes(result) : admission.answerBytes();
        }

        private static long valueBytes(Object result) {
            long sum = 0;
            if (untimed(result) instanceof ReadResult.Found found) {
                for (Sibling sibling : found.siblings()) {
                    sum += sibling.value().length;
                }
            }
            return sum;
        }

        /** A level that was given up, and an outcome that nobody knows, took as long as the deadline was, however little there is to do. */
        private static boolean hasWaitedForOthers(Object result) {
            return result == WriteFate.UNKNOWN
                    || untimed(result) instanceof ReadResult read
                            && read.receipt().fallbacks() > 0
                    || result instanceof WriteResult write && write.receipt().fallbacks() > 0;
        }

        /** A timeout that has waited for a node that is suspect or down says nothing about the load. */
        private boolean hasTimedOutOnLiveOwners(Throwable cause, long now) {
            return now - beginNanos > timeoutMillis * 900_000L
                    && cause instanceof AnnulusException failure
                    && failure.receipt().replicas().stream().allMatch(answer -> node.isUp(new NodeId(answer.node())));
        }

        private void measure(long now) {
            admission.ended(now, now - beginNanos, queuedNanos, timeoutNanos());
        }
    }
}
