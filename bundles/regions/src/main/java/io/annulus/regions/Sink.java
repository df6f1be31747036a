package io.annulus.regions;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.runtime.Completion;
import io.annulus.api.version.CorruptRecordException;
import io.annulus.api.version.RecordJoin;
import io.annulus.api.version.RecordKind;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.RegionReply;
import io.annulus.spi.region.RegionRequest;
import io.annulus.spi.region.RegionRequest.Item;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Stores the records that a gateway receives. The requests take turns, so a full sync does not hold up the backlog. Owned by the event loop. */
final class Sink {
    private static final int MOST_IN_FLIGHT = 256;
    private static final long MOST_WAITING_BYTES = 64 << 20;

    private final RegionsEnvironment environment;
    private final Races races;
    private final Deque<Shipment> turns = new ArrayDeque<>();
    private int inFlight;
    private long waitingBytes;
    private boolean isPumping;

    Sink(RegionsEnvironment environment) {
        this.environment = environment;
        this.races = new Races(environment);
    }

    /**
     * @param deadlineNanos no record is stored later, because a tombstone that replaces it could be purged by then
     * @param sentMillis the wall time after which the sender may not have had this region's writes
     */
    void take(
            LinkedKeyspace keyspace,
            RegionRequest request,
            long deadlineNanos,
            long sentMillis,
            Consumer<RegionReply> reply) {
        if (!request.items().stream().allMatch(item -> fits(keyspace, item.record()))) {
            reply.accept(RegionReply.refused(
                    "a record of keyspace '" + request.subject() + "' arrived corrupt, or is of another mode"));
        } else if (waitingBytes > MOST_WAITING_BYTES) {
            reply.accept(RegionReply.refused("the gateway " + environment.self() + " is overloaded"));
        } else {
            turns.add(new Shipment(keyspace, request, deadlineNanos, sentMillis, reply));
            pump();
        }
    }

    /** A record of another kind would be taken for corruption in every later join. */
    private boolean fits(LinkedKeyspace keyspace, byte[] record) {
        try {
            boolean isCausal = environment.versioning().view(record).kind() == RecordKind.CAUSAL;
            boolean isAcceptorState = !isCausal && environment.versioning().rank(record) == RecordJoin.NO_RANK;
            return isCausal == (keyspace.settings().mode() == KeyspaceMode.CAUSAL)
                    && isAcceptorState == keyspace.settings().linearizable();
        } catch (CorruptRecordException e) {
            return false;
        }
    }

    private void pump() {
        if (isPumping) {
            return;
        }
        isPumping = true;
        try {
            while (inFlight < MOST_IN_FLIGHT && !turns.isEmpty()) {
                turns.remove().storeNext();
            }
        } finally {
            isPumping = false;
        }
    }

    /** The records of one request. */
    private final class Shipment {
        private final LinkedKeyspace keyspace;
        private final Iterator<Item> items;
        private final long deadlineNanos;
        private final long sentMillis;
        private final Countdown open;
        private Optional<String> failure = Optional.empty();

        Shipment(
                LinkedKeyspace keyspace,
                RegionRequest request,
                long deadlineNanos,
                long sentMillis,
                Consumer<RegionReply> reply) {
            this.keyspace = keyspace;
            this.items = request.items().iterator();
            this.deadlineNanos = deadlineNanos;
            this.sentMillis = sentMillis;
            long bytes = request.bytes();
            waitingBytes += bytes;
            this.open = new Countdown(() -> {
                waitingBytes -= bytes;
                reply.accept(failure.map(RegionReply::refused).orElse(RegionReply.done(List.of())));
            });
        }

        void storeNext() {
            if (environment.nanos() - deadlineNanos > 0) {
                failure = Optional.of("records took too long to arrive; check the link's bandwidth");
            }
            if (failure.isPresent() || !items.hasNext()) {
                open.start();
                return;
            }
            Runnable stored = open.add();
            Runnable ended = () -> {
                inFlight--;
                stored.run();
                pump();
            };
            inFlight++;
            turns.add(this);
            races.store(keyspace, items.next(), sentMillis, Completion.of(receipt -> ended.run(), cause -> {
                failure = Optional.of(
                        "keyspace '" + keyspace.settings().name() + "' cannot be written there: " + cause.getMessage());
                ended.run();
            }));
        }
    }
}
