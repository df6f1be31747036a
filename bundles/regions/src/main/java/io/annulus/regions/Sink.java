package io.annulus.regions;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.api.version.CorruptRecordException;
import io.annulus.api.version.RecordJoin;
import io.annulus.api.version.RecordKind;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.RegionReply;
import io.annulus.spi.region.RegionRequest;
import io.annulus.spi.region.RegionRequest.Item;
import io.annulus.spi.region.RegionRequest.Kind;
import io.annulus.support.loop.Steps;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Stores the records that a gateway receives, with one message for each owner. Owned by the event loop. */
final class Sink {
    private static final long MOST_WAITING_BYTES = 64 << 20;
    private static final long TIMEOUT_MILLIS = 5_000;

    private final RegionsEnvironment environment;
    private final Members members;
    private final Admission admission;
    private final Races races;
    private long waitingBytes;

    Sink(RegionsEnvironment environment, LinkParts parts, Function<String, Optional<ActiveLink>> links) {
        this.environment = environment;
        this.members = parts.members();
        this.admission = new Admission(environment, parts.purges(), links);
        this.races = new Races(environment);
    }

    /**
     * @param deadlineNanos no record is passed on later, because a tombstone that replaces it could be purged by then
     * @param sentMillis the wall time after which the sender may not have had this region's writes
     */
    void take(
            String region,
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
            long bytes = request.bytes();
            waitingBytes += bytes;
            admission.check(
                    region,
                    keyspace,
                    request.items(),
                    admitted -> races.find(keyspace, admitted.safe(), sentMillis, losers -> {
                        Shipment shipment = new Shipment(keyspace, admitted.safe(), result -> {
                            losers.stream().filter(any -> result.isDone()).forEach(environment.host()::discarded);
                            reply.accept(
                                    result.isDone() && !admitted.heldBack().isEmpty()
                                            ? admission.holdingBack(region, admitted.heldBack())
                                            : result);
                        });
                        shipment.start(deadlineNanos, () -> waitingBytes -= bytes);
                    }),
                    why -> {
                        waitingBytes -= bytes;
                        reply.accept(RegionReply.refused(why));
                    });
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

    /** The records of one request. Those of a full sync wait for every owner that is up, so that the slowest one sets the pace. */
    private final class Shipment {
        private final LinkedKeyspace keyspace;
        private final List<Item> items;
        private final Consumer<RegionReply> reply;
        private final long epoch = environment.epoch();
        private final Set<List<RingMember>> ownerSets = new HashSet<>();
        private final Set<RingMember> stored = new HashSet<>();
        private String failure = "its ring is changing";
        private boolean isAnswered;

        Shipment(LinkedKeyspace keyspace, List<Item> items, Consumer<RegionReply> reply) {
            this.keyspace = keyspace;
            this.items = items;
            this.reply = reply;
        }

        /** @param ended runs when no owner is awaited any more */
        void start(long deadlineNanos, Runnable ended) {
            if (epoch == 0 || environment.nanos() - deadlineNanos > 0) {
                ended.run();
                reply.accept(RegionReply.refused(
                        epoch == 0
                                ? "the gateway has no ring"
                                : "records took too long to arrive; check the link's bandwidth"));
                return;
            }
            boolean isUrgent = items.stream().anyMatch(item -> item.hash() == Transfer.FROM_BACKLOG);
            Steps open = new Steps();
            byOwner().forEach((owner, own) -> {
                Runnable answered = open.add();
                members.ask(
                        owner, Holdings.about(keyspace, Kind.STORE, List.of(epoch), own), TIMEOUT_MILLIS, result -> {
                            failure = result.isDone() ? failure : result.note();
                            if (result.isDone() && stored.add(owner) && isUrgent && isEnough()) {
                                answer();
                            }
                            answered.run();
                        });
            });
            open.then(() -> {
                ended.run();
                answer();
            });
        }

        /** A key that moves has two sets of owners. */
        private Map<RingMember, List<Item>> byOwner() {
            Map<RingMember, List<Item>> byOwner = new LinkedHashMap<>();
            for (Item item : items) {
                for (ReplicaSet set : environment
                        .replicas(keyspace, Token.of(item.key()))
                        .orElseThrow()
                        .write()) {
                    ownerSets.add(set.list().owners());
                    for (RingMember owner : set.list().owners()) {
                        List<Item> own = byOwner.computeIfAbsent(owner, same -> new ArrayList<>());
                        if (own.isEmpty() || own.get(own.size() - 1) != item) {
                            own.add(item);
                        }
                    }
                }
            }
            return byOwner;
        }

        private boolean isEnough() {
            return environment.epoch() == epoch
                    && ownerSets.stream()
                            .allMatch(owners ->
                                    owners.stream().filter(stored::contains).count()
                                            >= (keyspace.needsAllOwners() ? owners.size() : owners.size() / 2 + 1));
        }

        private void answer() {
            if (!isAnswered) {
                isAnswered = true;
                reply.accept(
                        isEnough()
                                ? RegionReply.done(List.of())
                                : RegionReply.refused("too few owners there have stored records of keyspace '"
                                        + keyspace.settings().name() + "': " + failure));
            }
        }
    }
}
