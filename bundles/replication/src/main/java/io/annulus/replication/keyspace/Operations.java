package io.annulus.replication.keyspace;

import io.annulus.api.AnnulusException;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.LoadStatus;
import io.annulus.api.Operation;
import io.annulus.api.OperationFigures;
import io.annulus.api.OverloadedException;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.ReplicaHolding;
import io.annulus.api.Sibling;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.replication.cas.Deadline;
import io.annulus.replication.cas.KeyCommand;
import io.annulus.replication.cas.KeyOutcome;
import io.annulus.replication.client.Access;
import io.annulus.replication.client.OpenOperation;
import io.annulus.replication.client.StoreStage;
import io.annulus.replication.context.Failures;
import io.annulus.replication.context.KeyspaceState;
import io.annulus.replication.context.KeyspaceWait;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.context.Placement;
import io.annulus.replication.fence.WriteIds;
import io.annulus.replication.load.Admission;
import io.annulus.replication.load.OperationTimes;
import io.annulus.replication.outcome.Outcomes;
import io.annulus.replication.read.GetCommand;
import io.annulus.spi.health.LoopFault;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Admits consumers' operations and queues them on the event loop. A refused operation has had no effect. Any
 * thread.
 */
public final class Operations {
    /** The parts that settle a write among all owners: its unknown outcome, or its place in a linearizable keyspace. */
    public record Resolvers(Outcomes outcomes, StoredKeys keys) {}

    private final NodeContext node;
    private final Admission admission;
    private final ClientReads reads;
    private final LocalReads localReads;
    private final ClientWrites writes;

    private final Resolvers resolvers;
    private final WriteIds writeIds;
    private final LongAdder answeredLocally = new LongAdder();

    private final Map<String, OperationTimes> times = new ConcurrentHashMap<>();

    /** Operations whose consumers wait, where a thread other than the loop can find them. */
    private final Set<Task<?>> unanswered = ConcurrentHashMap.newKeySet();

    public Operations(
            NodeContext node,
            Admission admission,
            ClientReads reads,
            LocalReads localReads,
            ClientWrites writes,
            Resolvers resolvers,
            WriteIds writeIds) {
        this.node = node;
        this.admission = admission;
        this.reads = reads;
        this.localReads = localReads;
        this.writes = writes;
        this.resolvers = resolvers;
        this.writeIds = writeIds;
        readForIds();
    }

    /**
     * Checks a key.
     *
     * @throws IllegalArgumentException when it is empty or too long
     */
    public static void checkKey(byte[] key) {
        if (key.length < 1 || key.length > KeyspaceSettings.MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "The key has " + key.length + " bytes, but must have 1 to " + KeyspaceSettings.MAX_KEY_BYTES
                            + ". Use a " + (key.length < 1 ? "longer key" : "shorter key, or a hash of it") + ".");
        }
    }

    /**
     * Checks a context.
     *
     * @throws IllegalArgumentException when it is not as it was given out
     */
    void checkContext(byte[] context) {
        writes.checkContext(context);
    }

    /** How many copies of a key there are by the ring, 0 when there is none; any thread. */
    int mostCopies(KeyspaceSettings settings, byte[] key) {
        return node.ring()
                .state()
                .ring()
                .filter(ring -> ring.owningMembers() > 0)
                .map(ring -> new Placement(ring.replicas(Token.of(key), settings)).mostCopies())
                .orElse(0);
    }

    void outcome(String keyspace, Access access, GetCommand command, WriteId id, StoreStage<WriteFate> stage) {
        Body<WriteFate> body = (state, leftMillis, done) -> resolvers
                .outcomes()
                .resolve(
                        state,
                        command.at(command.options(), leftMillis),
                        id,
                        Completion.of(
                                fate -> {
                                    if (fate != WriteFate.UNKNOWN) {
                                        writeIds.settled(keyspace, command.key(), id);
                                    }
                                    done.onResult(fate);
                                },
                                done::onFailure));
        Asked asked = new Asked(keyspace, Operation.OUTCOME, Optional.of(id), false);
        submit(new Task<>(asked, access, command.key().length, command.timeoutMillis(), stage, body));
    }

    /** Publishes the current timestamp and ring epoch for new write ids. Event loop only. */
    public void readForIds() {
        writeIds.read(node.clock(), node.ring().epoch());
    }

    /** Names for writes; any thread. */
    WriteIds writeIds() {
        return writeIds;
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
                writes.discarded());
    }

    void put(KeyspaceSettings settings, Access access, PutRequest request, StoreStage<WriteResult> stage) {
        submit(new Task<>(
                new Asked(
                        settings.name(),
                        request.value().isEmpty() ? Operation.DELETE : Operation.PUT,
                        request.options().writeId(),
                        false),
                access,
                request.bytes(),
                request.timeoutMillis(settings),
                stage,
                (state, leftMillis, done) -> Arrivals.whenArrived(
                        node,
                        state,
                        request.options().session(),
                        leftMillis,
                        done,
                        left -> writes.put(narrowed(state, request.firstOwners()), request, left, done))));
    }

    void get(String keyspace, Access access, GetCommand command, StoreStage<ReadResult> stage) {
        long beginNanos = node.now();
        Optional<ReadResult> local = localReads.read(keyspace, access, command, beginNanos);
        if (local.isPresent()) {
            long tookNanos = node.now() - beginNanos;
            access.readLocally(tookNanos, Task.valueBytes(local.get()));
            timesOf(keyspace).readLocally(tookNanos);
            answeredLocally.increment();
            stage.complete(local.get());
        } else {
            getOnLoop(keyspace, access, command, 0, stage, beginNanos);
        }
    }

    void getOnLoop(String keyspace, Access access, GetCommand command, int firstOwners, StoreStage<ReadResult> stage) {
        getOnLoop(keyspace, access, command, firstOwners, stage, node.now());
    }

    private void getOnLoop(
            String keyspace,
            Access access,
            GetCommand command,
            int firstOwners,
            StoreStage<ReadResult> stage,
            long beginNanos) {
        submit(new Task<>(
                new Asked(keyspace, Operation.GET, Optional.empty(), false),
                access,
                command.key().length + admission.answerBytes(),
                command.timeoutMillis(),
                stage,
                (state, leftMillis, done) -> {
                    localReads.renew(state, command.options());
                    Arrivals.whenArrived(
                            node,
                            state,
                            command.options().session(),
                            leftMillis,
                            done,
                            left -> reads.get(narrowed(state, firstOwners), command, beginNanos, left, done));
                }));
    }

    private KeyspaceState narrowed(KeyspaceState keyspace, int firstOwners) {
        Failures.requireMode(keyspace, false);
        if (firstOwners > 0) {
            node.ring().requireSecondLevel("Using only the first owners");
        }
        return keyspace.withFirstOwners(firstOwners);
    }

    /** Runs a command of a linearizable keyspace; {@code result} runs on the event loop. */
    <T> void decide(
            String keyspace,
            Access access,
            KeyCommand command,
            Operation operation,
            int timeoutMillis,
            Function<KeyOutcome, T> result,
            StoreStage<T> stage) {
        Deadline deadline = new Deadline(node.now(), timeoutMillis);
        Body<T> body = (state, leftMillis, done) -> {
            Completion<KeyOutcome> decided =
                    Completion.of(outcome -> done.onResult(result.apply(outcome)), done::onFailure);
            resolvers.keys().submitForUser(state, command, deadline, decided);
        };
        submit(new Task<>(
                new Asked(keyspace, operation, command.writeId(), false),
                access,
                command.bytes() + admission.answerBytes(),
                timeoutMillis,
                stage,
                body));
    }

    StoredKeys storedKeys() {
        return resolvers.keys();
    }

    /** Asks every owner for its own copy of a key. */
    public void endpoints(String keyspace, Access access, GetCommand command, StoreStage<List<ReplicaHolding>> stage) {
        submit(new Task<>(
                new Asked(keyspace, Operation.ENDPOINTS, Optional.empty(), false),
                access,
                command.key().length,
                command.timeoutMillis(),
                stage,
                (state, leftMillis, done) -> reads.holdings(state, command, done)));
    }

    /**
     * Carries out a change of a typed key.
     *
     * @param change runs on the event loop; the reads and writes that it takes are operations of the node itself
     */
    void change(
            KeyspaceSettings settings,
            Access access,
            int bytes,
            WriteOptions options,
            Consumer<Completion<WriteResult>> change,
            StoreStage<WriteResult> stage) {
        submit(new Task<>(
                new Asked(settings.name(), Operation.PUT, Optional.empty(), true),
                access,
                bytes,
                options.timeoutMillis() == 0 ? settings.timeoutMillis() : options.timeoutMillis(),
                stage,
                (state, leftMillis, done) -> change.accept(done)));
    }

    private OperationTimes timesOf(String keyspace) {
        OperationTimes known = times.get(keyspace);
        return known == null ? times.computeIfAbsent(keyspace, name -> new OperationTimes()) : known;
    }

    /** How operations of keyspaces went. */
    public List<OperationFigures> figures(Collection<String> keyspaces) {
        return keyspaces.stream()
                .flatMap(name -> timesOf(name).figures(name).stream())
                .toList();
    }

    /** Runs an operation that spans many keys or nodes, and therefore does not count in the keyspace's latencies. */
    <T> StoreStage<T> run(String keyspace, Access access, Operation kind, long bytes, int timeoutMillis, Body<T> body) {
        StoreStage<T> stage = new StoreStage<>(access.callbacks());
        submit(new Task<>(
                new Asked(keyspace, kind, Optional.empty(), true), access, bytes, timeoutMillis, stage, body));
        return stage;
    }

    /** What runs on the loop. */
    interface Body<T> {
        void run(KeyspaceState keyspace, int leftMillis, Completion<T> done);
    }

    /** Refuses on the caller's thread, so that a flood of requests does not delay the admitted ones. */
    private void submit(Task<?> task) {
        Optional<AnnulusException> refusal = Failures.loopDown(node.loop());
        if (refusal.isEmpty()) {
            refusal = task.access.enter(task.bytes);
        }
        if (refusal.isPresent()) {
            task.stage.completeExceptionally(refusal.get());
            return;
        }
        unanswered.add(task);
        if (!node.loop().tryExecute(task)) {
            unanswered.remove(task);
            task.access.leave(task.bytes);
            task.stage.completeExceptionally(Failures.notQueued(node.loop(), admission.retryAfterMillis()));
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
    private final class Task<T> extends OpenOperation implements Runnable, Completion<T> {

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
        private Optional<WriteTurn> turn = Optional.empty();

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
            long now = node.now();
            node.pressure().note(now, now - beginNanos, timeoutMillis * 1_000_000L);
            access.begin(this);
            if (asked.isWrite()) {
                turn = Optional.of(new WriteTurn(node, access.window(), timeoutMillis * 1_000_000L, this::start));
                turn.get().take(latestNanos());
            } else {
                start();
            }
        }

        /** A write that starts with little time left would likely end with an unknown outcome. */
        private long latestNanos() {
            return beginNanos + timeoutMillis * (asked.isWrite() ? 500_000L : 1_000_000L);
        }

        private void start() {
            Optional<KeyspaceState> state = node.keyspaces().find(asked.keyspace());
            long now = node.now();
            int leftMillis = timeoutMillis - (int) ((now - beginNanos) / 1_000_000);
            if (ended
                    || state.isEmpty()
                            && KeyspaceWait.delays(node, asked.keyspace(), latestNanos() - now, this::start)) {
                return;
            }
            if (state.isEmpty() || node.isClosed()) {
                onFailure(Failures.notServed(node, asked.keyspace()));
            } else if (now - latestNanos() >= 0) {
                onFailure(new OverloadedException(
                        "The operation was queued for " + (timeoutMillis - leftMillis) + " ms of its timeout of "
                                + timeoutMillis + " ms. It was not applied; retry later.",
                        Receipt.none(0),
                        admission.retryAfterMillis()));
            } else {
                isStarted = true;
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
            ended = true;
            turn.ifPresent(WriteTurn::end);
            access.leave(bytes);
            long now = node.now();
            access.times().succeeded(asked.operation(), now - beginNanos);
            access.moved(asked.operation() == Operation.GET ? 0 : bytes, valueBytes(result));
            if (!asked.compound()) {
                timesOf(asked.keyspace()).succeeded(asked.operation(), now - beginNanos);
                if (!hasWaitedForOthers(result)) {
                    measure(now);
                }
                readForIds();
            }
            if (unanswered.remove(this)) {
                stage.deliver(result);
            }
            access.ended(this);
        }

        @Override
        public void onFailure(Throwable cause) {
            if (ended) {
                return;
            }
            ended = true;
            turn.ifPresent(WriteTurn::end);
            access.leave(bytes);
            long now = node.now();
            access.times().failed(asked.operation(), now - beginNanos, cause);
            if (!asked.compound()) {
                timesOf(asked.keyspace()).failed(asked.operation(), now - beginNanos, cause);
                if (cause instanceof OverloadedException) {
                    measure(now);
                }
            }
            if (unanswered.remove(this)) {
                stage.deliverFailure(cause);
            }
            access.ended(this);
        }

        @Override
        protected void giveUp() {
            onFailure(isStarted ? asked.givenUp(access) : access.gone());
        }

        private static long valueBytes(Object result) {
            long sum = 0;
            if (result instanceof ReadResult.Found found) {
                for (Sibling sibling : found.siblings()) {
                    sum += sibling.value().length;
                }
            }
            return sum;
        }

        /** A level that was given up, and an outcome that nobody knows, took as long as the deadline was, however little there is to do. */
        private static boolean hasWaitedForOthers(Object result) {
            return result == WriteFate.UNKNOWN
                    || result instanceof ReadResult read && read.receipt().fallbacks() > 0
                    || result instanceof WriteResult write && write.receipt().fallbacks() > 0;
        }

        /** What failed for another reason tells nothing of the load: it may have waited for a node that is down. */
        private void measure(long now) {
            node.pressure().note(now, now - beginNanos, timeoutMillis * 1_000_000L);
            admission.ended(now, now - beginNanos, timeoutMillis * 1_000_000L);
        }
    }
}
