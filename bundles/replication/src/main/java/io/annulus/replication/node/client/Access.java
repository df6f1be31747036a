package io.annulus.replication.node.client;

import io.annulus.api.AnnulusException;
import io.annulus.api.Client;
import io.annulus.api.ClientFigures;
import io.annulus.api.ClientFigures.Load;
import io.annulus.api.ClientLimits;
import io.annulus.api.LimitExceededException;
import io.annulus.api.OverloadedException;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.replication.node.load.Admission;
import io.annulus.replication.node.load.LargeReads;
import io.annulus.replication.node.load.OperationTimes;
import io.annulus.replication.node.load.Window;
import io.annulus.spi.health.Callbacks;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.EventLoop;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * The access of one client to one keyspace: lets its operations in, counts how they went, and ends them once the client is gone. Calls
 * come from the client's threads to {@link #enter}, and from the event loop after that; whatever says otherwise is for any thread.
 */
public final class Access {

    /** How long what is under way may go on after the client is gone, so that it ends as it would have. */
    static final long GRACE_NANOS = 500_000_000L;

    private static final long RATE_NANOS = 5_000_000_000L;

    /** One operation in so many seconds is none. */
    private static final double LEAST_RATE = 0.01;

    private final Clients clients;
    private final Client client;
    private final String keyspace;
    private final Admission.Share share;
    private final Allowance allowance;
    private final Callbacks callbacks;
    private final boolean isOfRestore;
    private final OperationTimes times = new OperationTimes();
    private final Window runningReads;
    private final Window runningWrites;
    private final Window window;
    private final Window acquisitions;
    private final BatchedWrites batchedWrites = new BatchedWrites();

    private final LargeReads reads;
    private final long sinceMillis;

    /** Added to by the client's threads, and moved to the other counters by the event loop. */
    private final LongAdder localReads = new LongAdder();

    private final LongAdder localBytes = new LongAdder();

    private final OpenOperation open = new OpenOperation() {
        @Override
        protected void giveUp() {
            throw new IllegalStateException("The list head is not an operation.");
        }
    };
    private Runnable whenEmpty = () -> {};
    private Cancellable grace = () -> {};
    private long ended;
    private long written;
    private long read;
    private long measuredNanos;

    /** Written by the event loop, read by any thread. */
    private volatile Measured measured = new Measured(0, 0, 0);

    /** Written by whoever closes it, read by any thread. */
    private volatile boolean closed;

    /** Guarded by this. */
    private Optional<Access> watches = Optional.empty();

    /** Set before another thread gets this access. */
    private boolean isOfWatches;

    /** What was known some moments ago. */
    private record Measured(double perSecond, long written, long read) {}

    Access(
            Clients clients,
            Client client,
            String keyspace,
            Admission.Share share,
            Allowance allowance,
            Callbacks callbacks,
            boolean isOfRestore) {
        this.isOfRestore = isOfRestore;
        this.callbacks = callbacks;
        this.clients = clients;
        this.client = client;
        this.keyspace = keyspace;
        this.share = share;
        this.allowance = allowance;
        this.sinceMillis = clients.runtime().time().wallMillis();
        this.measuredNanos = clients.runtime().time().nanos();
        this.window = Window.ofWrites(measuredNanos, clients.admission()::windowBytes);
        this.runningReads = Window.of(clients.admission()::windowOperations);
        this.runningWrites = Window.of(clients.admission()::windowOperations);
        this.acquisitions = Window.adaptive(measuredNanos);
        this.reads = new LargeReads(clients.admission());
    }

    /** Whether it is that of the restore of a backup. Any thread. */
    public boolean isOfRestore() {
        return isOfRestore;
    }

    Client client() {
        return client;
    }

    /** Where the stages of the client complete; any thread. */
    public Callbacks callbacks() {
        return callbacks;
    }

    /**
     * Lets an operation in, on the thread of the client.
     *
     * @param bytes what it keeps in memory
     * @return why it is refused; empty when it is not, and {@link #leave} must follow
     */
    public Optional<AnnulusException> enter(long bytes) {
        if (closed) {
            return Optional.of(gone());
        }
        if (clients.refuses(client)) {
            return Optional.of(new StoreClosedException(clients.whyRefused(), Receipt.none(0)));
        }
        Optional<AnnulusException> blocked = blocked();
        if (blocked.isPresent()) {
            return blocked;
        }
        if (!share.enter(bytes)) {
            return Optional.of(overloaded());
        }
        ClientLimits limits = clients.limitsOf(client);
        if (limits == ClientLimits.NONE) {
            return Optional.empty();
        }
        Optional<AnnulusException> refusal = tooLarge(limits, bytes).or(() -> above(limits));
        if (refusal.isPresent()) {
            share.refuse(bytes);
        }
        return refusal;
    }

    /** Why no operation may start, if the client's callbacks are blocked or too far behind. Any thread. */
    public Optional<AnnulusException> blocked() {
        return callbacks
                .refusal()
                .map(why -> new OverloadedException("The operation was not started: " + why, Receipt.none(0)));
    }

    /** An admitted operation holds more bytes, or fewer again. It must give back what it has added. Any thread. */
    public void resize(long bytes) {
        share.resize(bytes);
    }

    /** @throws LimitExceededException if the client may never have so many bytes in flight */
    public void checkSize(long bytes) {
        Optional<AnnulusException> refusal = tooLarge(clients.limitsOf(client), bytes);
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    /** An operation that was let in has ended; any thread. */
    public void leave(long bytes) {
        share.leave(bytes);
    }

    /** Why the client is told nothing of the store any more; any thread. */
    public StoreClosedException gone() {
        return new StoreClosedException(
                "Keyspace '" + keyspace + "' is closed for bundle " + client
                        + ": the bundle stopped or released the service, or the node unregistered it."
                        + " Look up the service again.",
                Receipt.none(0));
    }

    /**
     * Whether an operation that ends before its call returns may run without {@link #enter}. It writes no shared state,
     * so callers on different cores do not contend. False for a client with limits, whose operations must be counted.
     */
    public boolean wouldEnter(long bytes) {
        return !closed
                && !clients.refuses(client)
                && clients.limitsOf(client) == ClientLimits.NONE
                && share.hasRoom(bytes)
                && callbacks.refusal().isEmpty();
    }

    /** Counts a read that was answered on the caller's thread; any thread. */
    public void readLocally(long tookNanos, long bytes) {
        times.readLocally(tookNanos);
        localReads.increment();
        localBytes.add(bytes);
    }

    /** The size of the client's largest operation, 0 for no limit; any thread. */
    public long mostBytes() {
        return clients.limitsOf(client).bytes();
    }

    /** Whether the client is gone; any thread. */
    public boolean isClosed() {
        return closed;
    }

    /** An operation begins. */
    public void begin(OpenOperation operation) {
        operation.before = open.before;
        operation.after = open;
        open.before.after = operation;
        open.before = operation;
    }

    /** It has ended; nothing happens when it had ended, or not begun. */
    public void ended(OpenOperation operation) {
        ended++;
        operation.before.after = operation.after;
        operation.after.before = operation.before;
        operation.before = operation;
        operation.after = operation;
        if (closed) {
            endIfEmpty();
        }
    }

    /** An admitted operation is rejected, because it could not start in time. */
    public void expired() {
        share.expired();
    }

    /** The access for the reads that the node makes for this client's watches, so that those do not delay its calls. Any thread. */
    public synchronized Access ofWatches() {
        if (watches.isEmpty()) {
            watches = Optional.of(clients.own(keyspace, callbacks, false));
            watches.get().isOfWatches = true;
        }
        return watches.get();
    }

    /** Any thread. */
    public boolean isOfWatches() {
        return isOfWatches;
    }

    /** Limits its operations that run at a time. Reads have their own, because the function of an update may read. */
    public Window running(boolean onlyReads) {
        return onlyReads ? runningReads : runningWrites;
    }

    /** Limits its attempts to acquire a lease that run at a time. */
    public Window acquisitions() {
        return acquisitions;
    }

    public LargeReads reads() {
        return reads;
    }

    /** Limits its writes that are sent at a time. */
    public Window window() {
        return window;
    }

    public BatchedWrites batchedWrites() {
        return batchedWrites;
    }

    /** How its operations went. */
    public OperationTimes times() {
        return times;
    }

    /** An operation brought and took so many bytes. */
    public void moved(long bytesWritten, long bytesRead) {
        written += bytesWritten;
        read += bytesRead;
    }

    /**
     * The client is gone: refuses what it asks for from now on, gives what is under way a moment to end by itself, and then tells the
     * client what is known. Any thread.
     *
     * @param done runs on the event loop when nothing is left
     */
    public void close(Runnable done) {
        closed = true;
        clients.closed(this, share);
        EventLoop loop = clients.runtime().loop();
        loop.execute(() -> {
            whenEmpty = done;
            grace = loop.schedule(GRACE_NANOS, this::giveUp);
            endIfEmpty();
        });
    }

    private void endIfEmpty() {
        if (open.after == open) {
            grace.cancel();
            Runnable told = whenEmpty;
            whenEmpty = () -> {};
            told.run();
        }
    }

    private void giveUp() {
        while (open.after != open) {
            open.after.giveUp();
        }
    }

    private Optional<AnnulusException> tooLarge(ClientLimits limits, long bytes) {
        if (limits.bytes() > 0 && bytes > limits.bytes()) {
            return Optional.of(new LimitExceededException(
                    "The operation has " + bytes + " bytes, but bundle " + client + " is limited to " + limits.bytes()
                            + " bytes in flight. It was not applied, and a retry will also fail."
                            + " Send less data, or raise bytes in the bundle's annulus.client-*.cfg.",
                    Receipt.none(0)));
        }
        return Optional.empty();
    }

    private Optional<AnnulusException> above(ClientLimits limits) {
        if (allowance.isAbove(limits)) {
            return Optional.of(new OverloadedException(
                    "Bundle " + client + " has reached its in-flight limit of " + limits.operations()
                            + " operations or " + limits.bytes()
                            + " bytes (0 means no limit). The operation was not applied."
                            + " Wait for operations to finish, or raise operations or bytes in the bundle's"
                            + " annulus.client-*.cfg.",
                    Receipt.none(0),
                    clients.admission().retryAfterMillis()));
        }
        long wait = limits.perSecond() == 0
                ? 0
                : allowance.begin(limits.perSecond(), clients.runtime().time().nanos());
        return wait == 0
                ? Optional.empty()
                : Optional.of(new OverloadedException(
                        "Bundle " + client + " exceeded its rate limit of " + limits.perSecond()
                                + " operations per second. The operation was not applied."
                                + " Reduce the rate, or raise perSecond in the bundle's annulus.client-*.cfg.",
                        Receipt.none(0),
                        1 + wait / 1_000_000));
    }

    /** Why the node lets nothing in. */
    private OverloadedException overloaded() {
        Admission admission = clients.admission();
        return new OverloadedException(
                "The node is overloaded, with " + admission.operations() + " operations and " + admission.bytes()
                        + " bytes queued or running. It holds up to " + admission.mostBytes()
                        + " bytes (max.in.flight.bytes in annulus.replication.cfg), and fewer while calls keep"
                        + " coming faster than it can serve them. The operation was not applied; retry later.",
                Receipt.none(0),
                admission.retryAfterMillis());
    }

    /** Moves the rate towards that of the time since it was last called. */
    void measure(long nowNanos) {
        ended += localReads.sumThenReset();
        read += localBytes.sumThenReset();
        double nanos = Math.max(1, nowNanos - measuredNanos);
        double since = ended * 1e9 / nanos;
        double before = measured.perSecond();
        double now = before + (since - before) * Math.min(1, nanos / RATE_NANOS);
        measured = new Measured(now < LEAST_RATE ? 0 : now, written, read);
        ended = 0;
        measuredNanos = nowNanos;
    }

    ClientFigures figures() {
        Measured last = measured;
        return new ClientFigures(
                client,
                keyspace,
                sinceMillis,
                new Load(
                        last.perSecond(),
                        share.operations(),
                        share.bytes(),
                        share.refused(),
                        last.written(),
                        last.read()),
                times.figures(keyspace),
                clients.limitsOf(client));
    }
}
