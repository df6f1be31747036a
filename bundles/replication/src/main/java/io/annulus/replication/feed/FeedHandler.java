package io.annulus.replication.feed;

import io.annulus.api.message.ReplicaStatus;
import io.annulus.api.message.Verb;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.runtime.Sender;
import io.annulus.api.storage.Entry;
import io.annulus.replication.context.KeyspaceState;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.context.Routes;
import io.annulus.replication.journal.ChangeLog;
import io.annulus.replication.journal.KeyLog;
import io.annulus.replication.replica.Answer;
import io.annulus.replication.replica.LocalReplica;
import io.annulus.spi.scan.FeedRequest;
import io.annulus.spi.scan.PageReply;
import io.annulus.spi.version.RecordFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Answers with a page of this node's change log, and the outline of each key's record. Owned by the event loop. */
public final class FeedHandler {
    private static final int MOST_ENTRIES = 256;

    /** The reader fetches the value of every key, so a page has no more keys than fit into this at their greatest size. */
    private static final int VALUE_BYTES = 64 << 20;

    private static final int MOST_READING = 256;

    private final NodeContext node;
    private final LocalReplica local;
    private final RecordFormat versioning;
    private final ChangeLog log;
    private final FeedOffsets offsets;
    private int reading;

    public FeedHandler(
            NodeContext node, LocalReplica local, RecordFormat versioning, ChangeLog log, FeedOffsets offsets) {
        this.node = node;
        this.local = local;
        this.versioning = versioning;
        this.log = log;
        this.offsets = offsets;
    }

    public void register(Routes routes) {
        routes.on(Verb.FEED_REQUEST, FeedRequest.class, this::onRequest);
    }

    static int pageKeys(KeyspaceState keyspace) {
        return Math.min(
                MOST_ENTRIES, VALUE_BYTES / Math.max(1, keyspace.settings().maxValueBytes()));
    }

    private void onRequest(Sender from, FeedRequest request) {
        Optional<KeyspaceState> keyspace = node.keyspaces().findOnWire(request.keyspace());
        if (keyspace.isEmpty()) {
            // As during a start or stop. The node takes no writes, so it counts like one that is down.
            refuse(from, request, ReplicaStatus.FAILED);
        } else if (!keyspace.get().rules().hasFeed()) {
            refuse(from, request, ReplicaStatus.UNKNOWN_KEYSPACE);
        } else if (reading >= MOST_READING || !local.whenChecked(() -> read(from, request, keyspace.get()))) {
            refuse(from, request, ReplicaStatus.OVERLOADED);
        }
    }

    private void read(Sender from, FeedRequest request, KeyspaceState keyspace) {
        reading++;
        log.read(
                request.from() < 0 ? log.end() : offsets.positionOf(request.from()),
                pageKeys(keyspace),
                Completion.of(batch -> new Reply(from, request, keyspace, batch).addNext(), failure -> {
                    reading--;
                    refuse(from, request, LocalReplica.statusOf(failure));
                }));
    }

    private void refuse(Sender to, FeedRequest request, ReplicaStatus status) {
        node.send(to.endpoint(), new PageReply(request.requestId(), status, 0, 0, false, false, List.of()));
    }

    /** Reads one record at a time, because each may be large. */
    private final class Reply {
        private final Sender to;
        private final FeedRequest request;
        private final KeyspaceState keyspace;
        private final KeyLog.Batch batch;
        private final Iterator<ByteBuffer> keys;
        private final List<Entry> entries = new ArrayList<>();
        private final boolean wasTurnedOff;

        Reply(Sender to, FeedRequest request, KeyspaceState keyspace, KeyLog.Batch batch) {
            this.to = to;
            this.request = request;
            this.keyspace = keyspace;
            this.batch = batch;
            Set<ByteBuffer> own = batch.entries().stream()
                    .filter(entry -> entry.keyspace().equals(keyspace.name()))
                    .map(entry -> ByteBuffer.wrap(entry.key()))
                    .collect(Collectors.toCollection(LinkedHashSet::new));
            this.wasTurnedOff = own.remove(ByteBuffer.allocate(0));
            this.keys = own.iterator();
        }

        void addNext() {
            if (!keys.hasNext()) {
                reading--;
                node.send(
                        to.endpoint(),
                        new PageReply(
                                request.requestId(),
                                ReplicaStatus.DONE,
                                node.membership().self().storeId(),
                                offsets.offsetOf(batch.next()),
                                batch.next() < log.end(),
                                wasTurnedOff || !batch.isWhole(),
                                entries));
                return;
            }
            byte[] key = keys.next().array();
            Token token = Token.of(key);
            local.read(keyspace, token, key, false, false, node.ring().epoch(), answer -> {
                entries.add(new Entry(token, key, outlineOf(token, answer)));
                node.loop().execute(this::addNext);
            });
        }

        /** The reader will insist on what the outline shows, so only a current owner gives one. */
        private byte[] outlineOf(Token token, Answer answer) {
            boolean isOwner = node.ring()
                    .placeAgain(keyspace, token)
                    .filter(placement -> placement.isReader(node.self()))
                    .isPresent();
            return answer.record()
                    .filter(record -> isOwner && answer.status() == ReplicaStatus.DONE && local.isSound(record))
                    .map(versioning::outline)
                    .orElse(new byte[0]);
        }
    }
}
