package io.annulus.replication.keyspace.scan;

import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.internal.transfer.TokenPrefix;
import io.annulus.replication.consensus.expiry.ExpiredValues;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Routes;
import io.annulus.replication.node.load.LargeReads;
import io.annulus.replication.replica.LocalReplica;
import io.annulus.spi.loop.Budget;
import io.annulus.spi.message.BackupMessage.HashReply;
import io.annulus.spi.message.BackupMessage.HashRequest;
import io.annulus.spi.message.ClientScanRequest;
import io.annulus.spi.message.PageReply;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.message.ScanRequest;
import io.annulus.spi.message.Verb;
import io.annulus.spi.repair.Page;
import io.annulus.spi.repair.Span;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.Sender;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.MerkleLeaves;
import io.annulus.support.scan.Pacer;
import io.annulus.support.scan.PageReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Answers a request for a page or the hash of an arc. A corrupt range or a replica that is not admitted gives no answer, never an empty one. Owned by the event loop. */
public final class ScanHandler {

    private static final int MOST_READING = 32;
    private static final long MOST_WAIT_NANOS = 200_000_000;

    private final NodeContext node;
    private final LocalReplica local;
    private final ExpiredValues expired;
    private final Pacer background;

    /** Never delays a page, but other jobs make room for it. */
    private final Pacer clients;

    private int reading;

    public ScanHandler(NodeContext node, LocalReplica local, ExpiredValues expired) {
        this.node = node;
        this.background = new Pacer(node.loop(), node.runtime().time(), Budget.Job.SCANS);
        this.clients = new Pacer(node.loop(), node.runtime().time(), Budget.Job.SCANS);
        clients.setUrgent(true);
        this.local = local;
        this.expired = expired;
    }

    public void register(Routes routes) {
        routes.add(background::close);
        routes.add(clients::close);
        routes.on(Verb.SCAN_REQUEST, ScanRequest.class, (from, request) -> onRequest(from, request, background));
        routes.on(
                Verb.CLIENT_SCAN_REQUEST,
                ClientScanRequest.class,
                (from, scan) -> onRequest(from, scan.request(), clients));
        routes.replies(Verb.PAGE_REPLY, PageReply.class, PageReply::requestId);
        routes.on(Verb.HASH_REQUEST, HashRequest.class, this::onHashRequest);
        routes.replies(Verb.HASH_REPLY, HashReply.class, HashReply::requestId);
    }

    private void onRequest(Sender from, ScanRequest request, Pacer pacer) {
        Optional<KeyspaceState> keyspace = node.keyspaces().findOnWire(request.keyspace());
        if (keyspace.isEmpty()) {
            reply(from, request, ReplicaStatus.UNKNOWN_KEYSPACE, false, List.of());
        } else {
            inTurn(
                    pacer,
                    () -> read(from, request, keyspace.get(), pacer),
                    () -> reply(from, request, ReplicaStatus.OVERLOADED, false, List.of()));
        }
    }

    private void inTurn(Pacer pacer, Runnable task, Runnable refused) {
        if (reading >= MOST_READING) {
            refused.run();
            return;
        }
        reading++;
        pacer.await(
                () -> {
                    reading--;
                    if (!local.whenChecked(task)) {
                        refused.run();
                    }
                },
                MOST_WAIT_NANOS);
    }

    /** The status is checked before and after, because the range may be filled or dropped during the scan. */
    private void read(Sender from, ScanRequest request, KeyspaceState keyspace, Pacer pacer) {
        ReplicaStatus before = status(from, request, keyspace);
        if (!counts(before)) {
            reply(from, request, before, false, List.of());
            return;
        }
        reading++;
        ExpiredValues.Mark mark = expired.mark();
        Span span = new Span(
                request.first(),
                Optional.of(request.afterKey()).filter(key -> key.length > 0),
                request.last(),
                Optional.empty());
        int sliceBytes = pacer.sliceBytes(LargeReads.PAGE_BYTES);
        pacer.charge(sliceBytes);
        PageReader.read(
                node.loop(),
                keyspace.table()::scan,
                span,
                sliceBytes,
                Completion.of(
                        page -> expired.drop(keyspace, page.entries(), mark, entries -> {
                            reading--;
                            pacer.charge(
                                    Page.bytesOf(entries) + (long) Budget.RECORD_BYTES * entries.size() - sliceBytes);
                            ReplicaStatus after = status(from, request, keyspace);
                            if (entries.stream().allMatch(entry -> local.isSound(entry.record()))) {
                                reply(
                                        from,
                                        request,
                                        after == ReplicaStatus.DONE ? before : after,
                                        !page.isWhole(),
                                        entries);
                            } else {
                                reply(from, request, ReplicaStatus.CORRUPT, false, List.of());
                            }
                        }),
                        failure -> {
                            reading--;
                            reply(from, request, LocalReplica.statusOf(failure), false, List.of());
                        }));
    }

    /** Whether a reply with this status counts toward R. */
    static boolean counts(ReplicaStatus status) {
        return status == ReplicaStatus.DONE || status == ReplicaStatus.IN_DOUBT;
    }

    private ReplicaStatus status(Sender from, ScanRequest request, KeyspaceState keyspace) {
        return status(from, keyspace, request.first(), request.last(), request.ringEpoch());
    }

    private ReplicaStatus status(Sender from, KeyspaceState keyspace, Token first, Token last, long ringEpoch) {
        // Only a coordinator with an older ring can have missed a change of some of the arcs.
        int bits = ringEpoch < node.ring().epoch()
                ? node.ring().current().map(Ring::finestArcBits).orElse(0)
                : 0;
        boolean isAnswered = IntStream.rangeClosed(first.arc(bits), last.arc(bits))
                .mapToObj(arc -> new TokenPrefix(bits, arc).first())
                .allMatch(token -> node.ring().answers(from.endpoint(), keyspace, token, ringEpoch));
        return isAnswered
                ? local.eligibility().statusOf(new KeyspaceRange(keyspace.name(), first, last), ringEpoch)
                : ReplicaStatus.WRONG_EPOCH;
    }

    private void reply(Sender to, ScanRequest request, ReplicaStatus status, boolean more, List<Entry> entries) {
        List<Entry> sent = !request.outlines()
                ? entries
                : entries.stream()
                        .map(entry -> new Entry(
                                entry.token(), entry.key(), local.versioning().outline(entry.record())))
                        .toList();
        node.send(
                to.endpoint(),
                new PageReply(
                        request.requestId(), status, node.membership().self().storeId(), 0, more, false, sent));
    }

    private void onHashRequest(Sender from, HashRequest request) {
        Optional<KeyspaceState> keyspace = node.keyspaces().findOnWire(request.keyspace());
        int arcBits = node.ring().current().map(Ring::arcBits).orElse(0);
        if (keyspace.isEmpty()) {
            reply(from, request, ReplicaStatus.UNKNOWN_KEYSPACE, 0);
        } else if (!TokenPrefix.isValid(request.bits(), request.index())
                || request.bits() > arcBits + MerkleLeaves.PART_BITS) {
            reply(from, request, ReplicaStatus.FAILED, 0);
        } else {
            inTurn(
                    background,
                    () -> hash(from, request, keyspace.get(), arcBits),
                    () -> reply(from, request, ReplicaStatus.OVERLOADED, 0));
        }
    }

    /** Stale leaves are rebuilt a page at a time, as the sender repeats its request. */
    private void hash(Sender from, HashRequest request, KeyspaceState keyspace, int arcBits) {
        TokenPrefix prefix = new TokenPrefix(request.bits(), request.index());
        Supplier<ReplicaStatus> status =
                () -> local.eligibility().isCorrupt(new KeyspaceRange(keyspace.name(), prefix.first(), prefix.last()))
                        ? ReplicaStatus.CORRUPT
                        : status(from, keyspace, prefix.first(), prefix.last(), request.ringEpoch());
        if (status.get() != ReplicaStatus.DONE) {
            reply(from, request, status.get(), 0);
            return;
        }
        reading++;
        MerkleLeaves leaves = keyspace.table().leaves();
        leaves.keepLeaves(arcBits + 2 * MerkleLeaves.PART_BITS);
        leaves.readParts(
                prefix,
                LargeReads.PAGE_BYTES,
                Completion.of(
                        parts -> {
                            reading--;
                            background.spend(parts.bytesRead());
                            reply(
                                    from,
                                    request,
                                    parts.sums().isEmpty() ? ReplicaStatus.OVERLOADED : status.get(),
                                    parts.sums().stream().reduce(0L, Long::sum));
                        },
                        failure -> {
                            reading--;
                            reply(from, request, LocalReplica.statusOf(failure), 0);
                        }));
    }

    private void reply(Sender to, HashRequest request, ReplicaStatus status, long hash) {
        node.send(to.endpoint(), new HashReply(request.requestId(), status, hash));
    }
}
