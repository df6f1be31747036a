package io.annulus.regions;

import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.RegionReply;
import io.annulus.spi.region.RegionRequest;
import io.annulus.spi.region.RegionRequest.Item;
import io.annulus.spi.region.RegionRequest.Kind;
import io.annulus.spi.storage.TokenPrefix;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A gateway's questions to the owners in its own ring about what they hold. Owned by the event loop. */
final class Holdings {
    private static final long HASHES_MILLIS = 3_000;
    private static final long SUMS_MILLIS = 15_000;

    /** Stands for a part on which the owners disagree. */
    private static final long DIFFERENT = -1;

    private final RegionsEnvironment environment;
    private final Members members;

    Holdings(RegionsEnvironment environment, Members members) {
        this.environment = environment;
        this.members = members;
    }

    /**
     * Finds the items whose hashes are not held. While a key moves, only a write is sure to reach its new owners, so it never counts as held.
     *
     * @param byAll whether every owner must hold it, or only a majority
     * @param receiver gets their indices, in order
     */
    void lacking(LinkedKeyspace keyspace, List<Item> items, boolean byAll, Consumer<List<Long>> receiver) {
        Set<Long> lacking = new TreeSet<>();
        Map<RingMember, List<Integer>> byOwner = new LinkedHashMap<>();
        for (int i = 0; i < items.size(); i++) {
            Optional<ReplicaSet> set = environment
                    .replicas(keyspace, Token.of(items.get(i).key()))
                    .filter(replicas -> replicas.write().size() == 1)
                    .map(Replicas::read);
            List<RingMember> owners = set.map(found -> byAll ? found.list().owners() : environment.majorityOf(found))
                    .orElse(List.of());
            if (set.isEmpty() || owners.size() < set.get().majority()) {
                lacking.add((long) i);
                continue;
            }
            for (RingMember owner : owners) {
                byOwner.computeIfAbsent(owner, same -> new ArrayList<>()).add(i);
            }
        }
        List<RingMember> asked = List.copyOf(byOwner.keySet());
        members.ask(
                asked,
                owner -> about(
                        keyspace,
                        Kind.HASHES,
                        List.of(),
                        byOwner.get(owner).stream().map(items::get).toList()),
                HASHES_MILLIS,
                replies -> {
                    for (int owner = 0; owner < asked.size(); owner++) {
                        List<Integer> indices = byOwner.get(asked.get(owner));
                        RegionReply reply = replies.get(owner);
                        IntStream.range(0, indices.size())
                                .filter(at -> !reply.isDone()
                                        || reply.numbers().get(at)
                                                != items.get(indices.get(at)).hash())
                                .forEach(at -> lacking.add((long) indices.get(at)));
                    }
                    receiver.accept(List.copyOf(lacking));
                });
    }

    /** Answers a {@link Kind#SUMS} request for a majority of the prefix's owners. */
    void sums(LinkedKeyspace keyspace, List<Long> numbers, Consumer<RegionReply> reply) {
        Optional<Ring> ring = environment.ring();
        if (ring.isEmpty()
                || numbers.get(0) != numbers.get(0).intValue()
                || !TokenPrefix.isValid(numbers.get(0).intValue(), numbers.get(1))) {
            reply.accept(RegionReply.refused("the gateway has no ring, or the token prefix is invalid"));
            return;
        }
        TokenPrefix prefix = new TokenPrefix(numbers.get(0).intValue(), numbers.get(1));
        ReplicaSet set =
                ring.get().replicas(prefix.first(), keyspace.settings()).read();
        List<RingMember> owners = environment.majorityOf(set);
        if (prefix.bits() < ring.get().finestArcBits()) {
            reply.accept(RegionReply.of(RegionReply.Status.TOO_WIDE));
        } else if (!Sums.covers(environment, prefix)) {
            reply.accept(RegionReply.of(RegionReply.Status.TOO_NARROW));
        } else if (owners.size() < set.majority()) {
            reply.accept(RegionReply.refused("too few owners of an arc are up there"));
        } else {
            members.ask(
                    owners,
                    owner -> about(keyspace, Kind.SUMS, numbers, List.of()),
                    SUMS_MILLIS,
                    replies ->
                            reply.accept(replies.stream().reduce(Holdings::both).orElseThrow()));
        }
    }

    private static RegionReply both(RegionReply one, RegionReply other) {
        if (!one.isDone() || other.isDone() && other.numbers().isEmpty()) {
            return one;
        }
        if (!other.isDone() || one.numbers().isEmpty()) {
            return other;
        }
        return RegionReply.done(IntStream.range(0, one.numbers().size())
                .mapToObj(part -> one.numbers().get(part).equals(other.numbers().get(part))
                        ? one.numbers().get(part)
                        : DIFFERENT)
                .toList());
    }

    /** A request to an owner. */
    static RegionRequest about(LinkedKeyspace keyspace, Kind kind, List<Long> numbers, List<Item> items) {
        return RegionRequest.of(kind, keyspace.settings().name(), numbers, items)
                .withNote(keyspace.wireName());
    }
}
