package io.annulus.regions;

import io.annulus.api.DiscardedWrite;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.runtime.Completion;
import io.annulus.api.runtime.HybridClock;
import io.annulus.api.version.Floor;
import io.annulus.api.version.Versioned;
import io.annulus.api.version.Versioning;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.RegionRequest.Item;
import io.annulus.support.loop.Steps;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the losers where records from another region meet last-write-wins values that their writers cannot have seen. That costs a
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

    /**
     * Call it before the records are stored. A key that cannot be read is left out, because its record must be stored all the same.
     *
     * @param sentMillis the wall time after which the sender may not have had this region's writes
     */
    void find(LinkedKeyspace keyspace, List<Item> items, long sentMillis, Consumer<List<DiscardedWrite>> receiver) {
        KeyspaceSettings settings = keyspace.settings();
        boolean mayRace = settings.mode() == KeyspaceMode.LAST_WRITE_WINS
                && !settings.linearizable()
                && environment.host().hasDiscardListeners();
        List<DiscardedWrite> losers = new ArrayList<>();
        Steps open = new Steps();
        for (Item item : mayRace ? items : List.<Item>of()) {
            Runnable ended = open.add();
            keyspace.read(
                    item.key(),
                    ReadOptions.quorum(),
                    Completion.of(
                            held -> {
                                loser(item, held, sentMillis)
                                        .ifPresent(record -> losers.add(describe(settings.name(), item.key(), record)));
                                ended.run();
                            },
                            failure -> ended.run()));
        }
        open.then(() -> receiver.accept(losers));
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

    private DiscardedWrite describe(String keyspace, byte[] key, byte[] record) {
        Optional<byte[]> value = environment.versioning().view(record).siblings().stream()
                .map(Versioned::value)
                .findAny();
        return new DiscardedWrite(
                keyspace,
                key,
                value,
                environment.versioning().floor(record).dots().get(0));
    }
}
