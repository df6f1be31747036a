package io.annulus.regions;

import io.annulus.api.ReadOptions;
import io.annulus.api.runtime.Completion;
import io.annulus.api.version.Versioning;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.RegionRequest.Item;
import io.annulus.spi.repair.StaleCheck;
import io.annulus.support.loop.Steps;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Passes a shipment through the {@link StaleCheck}. This region purges only up to a time at which it had everything from the regions that send to it. So an
 * older value that its owners have not seen was deleted, or was never on a link, and its record stays with the sender. Used once, on the event loop.
 */
final class OldValues {
    private static final int MOST_READS = 32;

    /**
     * The two parts of a shipment.
     *
     * @param safe may be stored
     */
    record Result(List<Item> safe, List<Item> heldBack) {}

    private final RegionsEnvironment environment;
    private final LinkedKeyspace keyspace;
    private final StaleCheck check;
    private final Result result = new Result(new ArrayList<>(), new ArrayList<>());
    private Optional<Throwable> failure = Optional.empty();

    /** @param horizonMillis values up to this wall time are checked; 0 for none */
    OldValues(RegionsEnvironment environment, LinkedKeyspace keyspace, long horizonMillis) {
        this.environment = environment;
        this.keyspace = keyspace;
        this.check = new StaleCheck(
                environment.versioning(),
                environment.runtime().clock().millis(),
                horizonMillis == 0 ? StaleCheck.NO_HORIZON : horizonMillis);
    }

    void start(List<Item> items, Completion<Result> completion) {
        List<Item> suspects = new ArrayList<>();
        items.forEach(item -> (check.hasSuspects(item.record()) ? suspects : result.safe()).add(item));
        Iterator<Item> left = suspects.iterator();
        Steps open = new Steps();
        for (int reader = 0; reader < Math.min(MOST_READS, suspects.size()); reader++) {
            readNext(left, open.add());
        }
        open.then(() -> failure.ifPresentOrElse(completion::onFailure, () -> completion.onResult(result)));
    }

    private void readNext(Iterator<Item> left, Runnable ended) {
        if (!left.hasNext() || failure.isPresent()) {
            ended.run();
            return;
        }
        Item item = left.next();
        keyspace.read(
                item.key(),
                ReadOptions.quorum(),
                Completion.of(
                        owners -> {
                            judge(item, owners);
                            environment.loop().execute(() -> readNext(left, ended));
                        },
                        cause -> {
                            failure = Optional.of(cause);
                            ended.run();
                        }));
    }

    /**
     * A tombstone may be purged before the record is stored, so the record takes it along. Consensus accepts an old value again under a new ballot, so any
     * value in a copy clears it.
     */
    private void judge(Item item, Optional<byte[]> owners) {
        Versioning versioning = environment.versioning();
        Optional<byte[]> tombstone =
                owners.filter(held -> versioning.isTombstone(versioning.withoutExpired(held, check.nowMillis())));
        boolean isLiveCopy = keyspace.settings().linearizable() && owners.isPresent() && tombstone.isEmpty();
        if (isLiveCopy || check.isClearedBy(item.record(), owners)) {
            result.safe()
                    .add(tombstone
                            .map(held -> new Item(item.key(), item.hash(), versioning.join(item.record(), held)))
                            .orElse(item));
        } else {
            result.heldBack().add(item);
        }
    }
}
