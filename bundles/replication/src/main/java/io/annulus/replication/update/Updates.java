package io.annulus.replication.update;

import io.annulus.api.Expiry;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.Merge;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.replication.client.StoreStage;
import io.annulus.replication.context.Contention;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.context.Underway;
import io.annulus.replication.operation.ArgumentChecks;
import io.annulus.replication.operation.Caller;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Runs the updates of one keyspace handle. Any thread.
 *
 * <p>Concurrent updates of one causal key would read the same context, leave siblings and repeat. While a round is
 * running, further updates with the same request therefore wait and share the next round. An update that finds no
 * running round starts at once. The updates in and behind a stalled round move to a new round, and run
 * separately if that stalls too. After a write that has met those of other nodes, the next round waits; see {@link Contention}.
 *
 * <p>This object's monitor guards the queues. It is never held while a consumer's code runs.
 */
public final class Updates implements Executor {

    /** The longest wait for a function, and for a first round. A round that two consecutive checks find running has stalled. */
    static final int MAX_WAIT_MILLIS = 100;

    /** The maximum number of updates that wait for one round. Further ones run separately. */
    static final int MAX_WAITING = 1_024;

    private static final int CHECK_MILLIS = MAX_WAIT_MILLIS / 2;

    /** The running round of a request and the updates that wait for it. */
    private static final class Queue {
        private final UpdateRound round;
        private final List<PendingUpdate> waiting = new ArrayList<>();
        private final boolean followsStall;

        /** Whether it follows a stall or a collision. More rounds would then make slow replicas slower, and fill the key with siblings. */
        private final boolean isPatient;

        private boolean wasChecked;

        /** Whether the round has ended, and the next one waits for a timer. */
        private boolean isPaused;

        Queue(UpdateRound round, boolean followsStall, boolean isPatient) {
            this.isPatient = isPatient;
            this.round = round;
            this.followsStall = followsStall;
        }
    }

    private final UpdateStore keyspace;
    private final NodeContext node;
    private final Caller caller;
    private final StallCheck check = new StallCheck();

    /** Admission control bounds the number of rounds. */
    private final Map<UpdateRequest, Queue> queues = new LinkedHashMap<>();

    /** Whether the stall check is queued or scheduled. It starts when an update has to wait. */
    private boolean isChecking;

    public Updates(UpdateStore keyspace, Caller caller) {
        this.keyspace = keyspace;
        this.caller = caller;
        this.node = caller.node();
    }

    /** Runs an update whose arguments were checked, and whose key was copied. */
    public CompletionStage<WriteResult> submit(
            byte[] key, Merge merge, ReadOptions read, WriteOptions write, Optional<Expiry> expiry) {
        StoreStage<WriteResult> stage = caller.newStage();
        long tryMillis = (long) caller.orDefault(read.timeoutMillis()) + caller.orDefault(write.timeoutMillis());
        UpdateDeadline deadline = new UpdateDeadline(node.runtime().time(), PendingUpdate.MAX_TRIES * tryMillis, stage);
        stage.whileStarved(deadline::check);
        UpdateRequest request = new UpdateRequest(key, read, write, expiry);
        long lastRetryNanos = now() + TimeUnit.MILLISECONDS.toNanos(caller.orDefault(write.timeoutMillis()));
        enter(request, new PendingUpdate(deadline.guarding(merge), stage, lastRetryNanos));
        return stage;
    }

    private void enter(UpdateRequest request, PendingUpdate update) {
        if (update.mayCombine() && mayCombine(request)) {
            startOrQueue(request, update);
        } else {
            start(request, update);
        }
    }

    /**
     * Last-write-wins updates leave no siblings. A session or an atomic read must see only stored values, and a short
     * timeout leaves no time to wait. Admission control must see each update that it would count or refuse.
     */
    private boolean mayCombine(UpdateRequest request) {
        ReadOptions read = request.read();
        WriteOptions write = request.write();
        for (Optional<ReadOptions> each = Optional.of(read);
                each.isPresent();
                each = each.get().fallback()) {
            if (each.get().level() == ReadOptions.Level.ATOMIC) {
                return false;
            }
        }
        return caller.settings().mode() == KeyspaceMode.CAUSAL
                && read.session().isEmpty()
                && write.session().isEmpty()
                && timeoutMillis(request) > MAX_WAIT_MILLIS
                && caller.access().wouldEnter(request.key().length);
    }

    private int timeoutMillis(UpdateRequest request) {
        return Math.min(
                caller.orDefault(request.read().timeoutMillis()),
                caller.orDefault(request.write().timeoutMillis()));
    }

    long now() {
        return node.now();
    }

    int maxSiblings() {
        return caller.settings().maxSiblings();
    }

    ArgumentChecks checks() {
        return caller.checks();
    }

    /** Starts an update that waits for no other. A refusal completes its stage on this thread. */
    private void start(UpdateRequest request, PendingUpdate update) {
        new UpdateRound(keyspace, this, request, List.of(update)).start();
    }

    /** Starts an update, or queues it behind the running round of its request. */
    private void startOrQueue(UpdateRequest request, PendingUpdate update) {
        UpdateRound round = null;
        boolean startsCheck = false;
        synchronized (this) {
            Queue queue = queues.get(request);
            if (queue == null || queue.waiting.size() == MAX_WAITING) {
                round = new UpdateRound(keyspace, this, request, List.of(update));
                queues.putIfAbsent(request, new Queue(round, false, update.isRepeated()));
            } else {
                queue.waiting.add(update);
                startsCheck = !isChecking;
                isChecking = true;
            }
        }
        if (round != null) {
            round.start();
        } else if (startsCheck && !node.loop().tryExecute(check::schedule)) {
            release(takeAll(), this::runSeparately);
        }
    }

    /**
     * Starts the round that follows another.
     *
     * @param unfinished the updates of the ended round that need another try
     */
    void ended(UpdateRound round, List<PendingUpdate> unfinished) {
        advance(round, unfinished, false);
    }

    /** As {@link #ended}, but after a pause. Updates that ran separately queue again, because they would meet each other too. */
    void collided(UpdateRound round, List<PendingUpdate> unfinished, int rivals) {
        UpdateRequest request = round.request();

        boolean leads = pauseQueueOf(round);
        if (!leads && unfinished.isEmpty()) {
            return;
        }
        Runnable next = leads
                ? () -> ended(round, unfinished)
                : () -> unfinished.forEach(update -> execute(() -> enter(request, update)));
        Contention.afterPause(node, rivals, round.elapsedNanos(), timeoutMillis(request), next);
    }

    /** Returns false if the round leads no queue. */
    private synchronized boolean pauseQueueOf(UpdateRound round) {
        Queue queue = queues.get(round.request());
        boolean leads = queue != null && queue.round == round;
        if (leads) {
            queue.isPaused = true;
        }
        return leads;
    }

    /** Replaces a round with one for its unfinished updates and those that wait for it. */
    private void advance(UpdateRound round, List<PendingUpdate> unfinished, boolean hasStalled) {
        UpdateRequest request = round.request();
        List<PendingUpdate> separate = new ArrayList<>(unfinished);
        UpdateRound next = null;
        synchronized (this) {
            Queue queue = queues.get(request);
            if (queue != null && queue.round == round) {
                queues.remove(request);
                separate.addAll(queue.waiting);
                List<PendingUpdate> members = hasStalled && queue.followsStall
                        ? List.of()
                        : separate.stream().filter(PendingUpdate::mayCombine).toList();
                if (!members.isEmpty()) {
                    separate.removeIf(PendingUpdate::mayCombine);
                    next = new UpdateRound(keyspace, this, request, members);
                    queues.put(request, new Queue(next, hasStalled, hasStalled || queue.isPaused));
                }
            }
        }
        runSeparately(request, separate);
        if (next != null) {
            execute(next::start);
        }
    }

    /** Gives each update its own round and its own task, because a refusal runs the consumer's callbacks. */
    void runSeparately(UpdateRequest request, List<PendingUpdate> updates) {
        updates.forEach(update -> execute(() -> start(request, update)));
    }

    /** Runs a task on a callback thread. After the node has closed, it runs on this thread so that its stages complete. */
    @Override
    public void execute(Runnable task) {
        try {
            caller.access().callbacks().execute(task);
        } catch (RejectedExecutionException closed) {
            task.run();
        }
    }

    private synchronized List<Queue> takeAll() {
        List<Queue> all = List.copyOf(queues.values());
        queues.clear();
        isChecking = false;
        return all;
    }

    private static void release(List<Queue> removed, BiConsumer<UpdateRequest, List<PendingUpdate>> receiver) {
        for (Queue queue : removed) {
            receiver.accept(queue.round.request(), queue.round.split());
            receiver.accept(queue.round.request(), queue.waiting);
        }
    }

    /** Releases the updates that wait for a stalled round, and fails them when the node closes. Owned by the event loop. */
    private final class StallCheck extends Underway {

        void schedule() {
            if (node.isClosed()) {
                abandon();
            } else {
                node.begin(this, CHECK_MILLIS, this::releaseStalled);
            }
        }

        @Override
        public void abandon() {
            node.ended(this);
            release(
                    takeAll(),
                    (request, updates) -> updates.forEach(update -> update.fail(
                            new StoreClosedException(
                                    "The node is stopping. The update was not applied; use another node.",
                                    Receipt.none(0)),
                            Updates.this)));
        }

        /** A patient queue waits for replicas for half of the timeout, but not for a function. */
        private boolean mayStall(Queue queue) {
            UpdateRound round = queue.round;
            return !queue.isPaused
                    && (!queue.isPatient
                            || round.isApplying()
                            || TimeUnit.NANOSECONDS.toMillis(round.elapsedNanos())
                                    > timeoutMillis(round.request()) / 2);
        }

        private void releaseStalled() {
            List<UpdateRound> stalled = new ArrayList<>();
            boolean continues;
            synchronized (Updates.this) {
                for (Queue queue : queues.values()) {
                    boolean mayStall = mayStall(queue);
                    if (queue.wasChecked && mayStall) {
                        stalled.add(queue.round);
                    }
                    queue.wasChecked = mayStall;
                }
                continues = !queues.isEmpty();
                isChecking = continues;
            }
            if (continues) {
                schedule();
            } else {
                node.ended(this);
            }
            stalled.forEach(round -> advance(round, round.split(), true));
        }
    }
}
