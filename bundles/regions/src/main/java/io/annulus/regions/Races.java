package io.annulus.regions;

import io.annulus.api.DiscardedWrite;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.runtime.Completion;
import io.annulus.api.runtime.HybridClock;
import io.annulus.api.version.Floor;
import io.annulus.api.version.Versioned;
import io.annulus.api.version.Versioning;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.RegionRequest.Item;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Stores a record from another region, and reports the loser if it meets a last-write-wins value that its writer cannot have seen. That costs a
 * read, so it is done only while somebody listens. Owned by the event loop.
 */
final class Races {
    private static final int MOST_ORIGINS = 65_536;

    private final RegionsEnvironment environment;

    /** The origins of values that came from other regions. Replacing one of those is no race. */
    private final Set<Long> foreign = new HashSet<>();

    Races(RegionsEnvironment environment) {
        this.environment = environment;
    }

    /** @param sentMillis the wall time after which the sender may not have had this region's writes */
    void store(LinkedKeyspace keyspace, Item item, long sentMillis, Completion<Receipt> completion) {
        KeyspaceSettings settings = keyspace.settings();
        if (settings.mode() != KeyspaceMode.LAST_WRITE_WINS
                || settings.linearizable()
                || !environment.host().hasDiscardListeners()) {
            keyspace.store(item.key(), item.record(), completion);
            return;
        }
        keyspace.read(
                item.key(),
                ReadOptions.quorum(),
                Completion.of(
                        held -> keyspace.store(
                                item.key(),
                                item.record(),
                                Completion.of(
                                        receipt -> {
                                            loser(item, held, sentMillis)
                                                    .ifPresent(record -> report(settings.name(), item.key(), record));
                                            completion.onResult(receipt);
                                        },
                                        completion::onFailure)),
                        completion::onFailure));
    }

    private Optional<byte[]> loser(Item item, Optional<byte[]> held, long sentMillis) {
        Versioning versioning = environment.versioning();
        Floor incoming = versioning.floor(item.record());
        Floor before = held.map(versioning::floor).orElse(Floor.NONE);
        if (incoming.equals(before)) {
            return Optional.empty();
        }
        if (held.isPresent()
                && versioning.floor(versioning.join(held.get(), item.record())).equals(before)) {
            return Optional.of(item.record()).filter(any -> item.hash() == Transfer.FROM_BACKLOG && !isForeign(before));
        }
        if (foreign.size() >= MOST_ORIGINS) {
            foreign.clear();
        }
        foreign.add(incoming.dots().get(0).origin());
        return held.filter(any -> !isForeign(before) && HybridClock.millisOf(before.timestamp()) >= sentMillis);
    }

    private boolean isForeign(Floor version) {
        return foreign.contains(version.dots().get(0).origin());
    }

    private void report(String keyspace, byte[] key, byte[] record) {
        Optional<byte[]> value = environment.versioning().view(record).siblings().stream()
                .map(Versioned::value)
                .findAny();
        environment
                .host()
                .discarded(new DiscardedWrite(
                        keyspace,
                        key,
                        value,
                        environment.versioning().floor(record).dots().get(0)));
    }
}
