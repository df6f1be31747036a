package io.annulus.repair.sync;

import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.repair.RepairEnvironment;
import io.annulus.repair.sync.ServedKeyspaces.Served;
import io.annulus.spi.loop.Budget;
import io.annulus.spi.message.CopyReply;
import io.annulus.spi.message.CopyRequest;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.metadata.Disposables;
import io.annulus.spi.repair.Page;
import io.annulus.spi.repair.Span;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.Sender;
import io.annulus.spi.runtime.Stage;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.StorageFullException;
import io.annulus.spi.storage.Table;
import io.annulus.support.scan.Pacer;
import io.annulus.support.scan.PageReader;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Serves pages of records to nodes that stream from this one, all within the rate limit of one receiver. It refuses while its ring is older
 * than the movement, because it may then still acknowledge writes that never reach the new owners. Owned by the event loop.
 */
public final class StreamSender {

    private static final int MAX_PAGE_BYTES = 4 << 20;

    /** A distant node asks for many ranges at once. Its requests wait a moment for their turn, because a refusal costs it a round trip and a pause. */
    private static final int MOST_WAITING = 64;

    private static final long WAIT_NANOS = 500_000_000;

    private record Waiting(Sender from, CopyRequest request, Table table) {}

    private record Read(Sender from, CopyRequest request, Table table, TransferRanges ranges) {

        int chargedBytes() {
            return ranges.advanceBytes(bytesOf(request));
        }
    }

    private final MovingArcs moving = new MovingArcs();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final RepairEnvironment environment;
    private final ServedKeyspaces keyspaces;
    private final Pacer pacer;
    private RingState pacedFor;
    private int reading;
    private long requests;
    private long refused;
    private long bytesRead;
    private boolean closed;

    public StreamSender(RepairEnvironment environment, ServedKeyspaces keyspaces) {
        this.environment = environment;
        this.keyspaces = keyspaces;
        this.pacer = new Pacer(environment.loop(), environment.runtime().time(), Budget.Job.STREAMING);
    }

    public void onRequest(Sender from, CopyRequest request) {
        RingState state = environment.rings().state();
        boolean isOld = state.ring().map(Ring::epoch).orElse(0L) < request.movement();
        if (isOld) {
            environment.rings().askFor(from.endpoint());
        }
        Optional<Served> keyspace = keyspaces.onWire(request.keyspace());
        if (isOld || state.standing() == Standing.CONFLICT) {
            refuse(from, request, ReplicaStatus.WRONG_EPOCH);
        } else if (keyspace.isEmpty()) {
            refuse(from, request, ReplicaStatus.UNKNOWN_KEYSPACE);
        } else if (reading < environment.config().servedPages()) {
            serve(from, request, keyspace.get().table());
        } else if (waiting.size() < MOST_WAITING) {
            Waiting next = new Waiting(from, request, keyspace.get().table());
            waiting.add(next);
            environment.loop().schedule(WAIT_NANOS, () -> {
                if (waiting.remove(next)) {
                    overloaded(from, request);
                }
            });
        } else {
            overloaded(from, request);
        }
    }

    private void serve(Sender from, CopyRequest request, Table table) {
        reading++;
        requests++;
        keepPace(environment.rings().state());
        pacer.await(() -> {
            Read read = new Read(from, request, table, rangesOf(from, request, table));
            pacer.charge(read.chargedBytes());
            // A directory that was rolled back must not count as a source before its witnesses could say so.
            if (!environment.rings().directoryCheck().whenChecked(() -> read(read))) {
                overloaded(from, request);
                readEnded();
            }
        });
    }

    private TransferRanges rangesOf(Sender from, CopyRequest request, Table table) {
        // A malformed request may end before it begins.
        KeyspaceRange span = new KeyspaceRange(
                table.name(), request.first(), Collections.max(List.of(request.first(), request.last())));
        return environment
                .ring()
                .map(ring -> moving.within(ring, request.movement(), span, environment.self(), from.node()))
                .orElseGet(() -> TransferRanges.whole(span));
    }

    private void readEnded() {
        reading--;
        Waiting next = waiting.poll();
        if (next != null) {
            serve(next.from(), next.request(), next.table());
        }
    }

    private void overloaded(Sender from, CopyRequest request) {
        refused++;
        refuse(from, request, ReplicaStatus.OVERLOADED);
    }

    /** Answers no more; what is being read is dropped. */
    public void close() {
        closed = true;
        waiting.clear();
        pacer.close();
    }

    /** What was read for others since this node started. */
    public long bytesRead() {
        return bytesRead;
    }

    /** Pages that others asked for. */
    public Stage stage() {
        return new Stage(
                "copy.pages", "pages", reading, environment.config().servedPages(), requests - reading, refused);
    }

    private void keepPace(RingState state) {
        if (state == pacedFor) {
            return;
        }
        pacedFor = state;
        pacer.setUrgent(state.ring().filter(Disposables::awaitJobOf).isPresent()
                || environment.isStopping(
                        environment.self(), environment.membership().self().storeId()));
        long pace =
                state.ring().flatMap(Movement::of).map(Movement::bytesPerSecond).orElse(Long.MAX_VALUE);
        if (pace != pacer.bytesPerSecond()) {
            pacer.set(pace, false);
        }
    }

    private static int bytesOf(CopyRequest request) {
        return Math.min(request.maxBytes(), MAX_PAGE_BYTES);
    }

    private void read(Read read) {
        ReplicaStatus status = hasAll(read) ? ReplicaStatus.DONE : ReplicaStatus.NOT_ADMITTED;
        read(
                read,
                PageReader.Scan.of(read.table(), read.ranges().tokens()),
                Completion.of(page -> answer(read, status, page), failure -> {
                    if (failure instanceof CorruptDataException) {
                        readRemains(read);
                    } else {
                        fail(read, failure);
                    }
                }));
    }

    /** What is left of a damaged range is better than nothing, and stands for nothing. */
    private void readRemains(Read read) {
        read(
                read,
                environment.remainsOf(read.table().name(), read.ranges().tokens()),
                Completion.of(page -> answer(read, ReplicaStatus.CORRUPT, page), failure -> fail(read, failure)));
    }

    private void read(Read read, PageReader.Scan scan, Completion<Page> completion) {
        CopyRequest request = read.request();
        // A page that is to be compared must be as long as that of the other node.
        int most = request.held().count() == 0 ? pacer.sliceBytes(bytesOf(request)) : bytesOf(request);
        PageReader.read(environment.loop(), scan, Span.of(request), most, completion);
    }

    private boolean hasAll(Read read) {
        return environment.stale().mayStream()
                && keyspaces
                        .onWire(read.request().keyspace())
                        .filter(keyspace -> read.ranges().areAdmitted(environment, keyspace.settings()))
                        .isPresent();
    }

    private boolean isInDoubt(CopyRequest request, Page page) {
        Span covered = page.covered();
        return covered.first().compareTo(covered.last()) <= 0
                && keyspaces
                        .onWire(request.keyspace())
                        .filter(keyspace -> !environment
                                .doubts()
                                .within(covered.in(keyspace.name()))
                                .isEmpty())
                        .isPresent();
    }

    private void answer(Read read, ReplicaStatus whenRead, Page page) {
        CopyRequest request = read.request();
        bytesRead += Page.bytesOf(page.entries());
        pacer.spend((long) Budget.RECORD_BYTES * page.entries().size());
        boolean isSound = page.entries().stream().allMatch(environment::isSound);
        ReplicaStatus status = whenRead;
        if (!isSound) {
            status = ReplicaStatus.CORRUPT;
        } else if (status == ReplicaStatus.DONE && !hasAll(read)) {
            status = ReplicaStatus.NOT_ADMITTED;
        } else if (status == ReplicaStatus.DONE && isInDoubt(request, page)) {
            status = ReplicaStatus.IN_DOUBT;
        }
        CopyRequest.Held held = request.held();
        boolean same = isSound
                && page.isWhole()
                && held.count() == page.entries().size()
                && held.digest() == page.digest(environment.versioning());
        if (same || held.count() > 0 && held.hashes().isEmpty()) {
            pacer.spend(Page.bytesOf(page.entries()));
            reply(read, new CopyReply(request.requestId(), status, same, false, List.of()));
        } else {
            List<Entry> sent = page.without(held.hashes(), environment.versioning());
            send(read, new CopyReply(request.requestId(), status, sent.isEmpty(), !page.isWhole(), sent));
        }
    }

    /** An owner takes no old sibling from a former owner, which is about to drop it. So this node checks and delivers those first. */
    private void send(Read read, CopyReply reply) {
        CopyRequest request = read.request();
        Optional<Served> keyspace = keyspaces.onWire(request.keyspace());
        if (keyspace.isEmpty() || !isHandover(request, keyspace.get())) {
            reply(read, reply);
            return;
        }
        environment
                .stale()
                .handOver(
                        request.keyspace(),
                        environment.soundOf(reply.entries()),
                        Completion.of(count -> reply(read, reply), failure -> fail(read, failure)));
    }

    private boolean isHandover(CopyRequest request, Served keyspace) {
        return request.movement() != Copier.UPKEEP
                && environment
                        .handoverRing()
                        .filter(ring -> !ring.replicas(request.first(), keyspace.settings())
                                .takesWrites(environment.self()))
                        .isPresent();
    }

    private void fail(Read read, Throwable failure) {
        CopyRequest request = read.request();
        boolean isFull = failure instanceof StorageFullException;
        ReplicaStatus status = isFull ? ReplicaStatus.OVERLOADED : ReplicaStatus.FAILED;
        reply(read, new CopyReply(request.requestId(), status, false, false, List.of()));
    }

    /** The end of a read. */
    private void reply(Read read, CopyReply reply) {
        pacer.charge(Page.bytesOf(reply.entries()) - read.chargedBytes());
        if (!closed) {
            environment.messenger().send(read.from().endpoint(), reply);
        }
        readEnded();
    }

    private void refuse(Sender to, CopyRequest request, ReplicaStatus status) {
        environment
                .messenger()
                .send(to.endpoint(), new CopyReply(request.requestId(), status, false, false, List.of()));
    }
}
