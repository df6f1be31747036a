package io.annulus.itests.general;

import io.annulus.api.DiscardedWrite;
import io.annulus.api.Receipt;
import io.annulus.spi.ring.FeatureLevel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the overwrites of causal keys may and must do to other writes. An overwrite replaces the values that it sees, and passes over the unseen
 * ones that rank below it. A value that was passed over stays readable until a write replaces it or a listener hears of its removal.
 */
record Ranks(Stage stage) {

    static boolean areInForce(Call call) {
        return call.node()
                .annulus()
                .flatMap(node -> node.ring().ring())
                .filter(ring -> ring.featureLevel() >= FeatureLevel.FIFTH)
                .isPresent();
    }

    /** Whether a client of keys that others write with contexts overwrites now. Half of the seeds leave those keys without overwrites. */
    boolean drawsOverwrite(Call call) {
        return call.space().isCausal() && stage.plan.seed() % 2 == 1 && areInForce(call) && stage.oneIn(3);
    }

    /** Only some seeds have a discard listener, because overwrites then fetch the values instead of their outlines. */
    boolean areHeard() {
        return stage.plan.seed() / 2 % 2 == 0;
    }

    /** The result of an update ranks as the values that it has read. Without any, it ranks as an earlier delete. */
    void inherit(Write update, Set<String> read) {
        if (update.key.space().isCausal()) {
            update.isUpdate = true;
            update.rankNanos = stage.ledger.find(update.key, read).stream()
                    .mapToLong(old -> old.rankNanos)
                    .max()
                    .orElse(0);
        }
    }

    /**
     * Only an overlap shows that an overwrite has asked a majority. Any other, and one with a write id, may leave earlier values in place, but must
     * still win over them by its time.
     */
    void acknowledge(Call call, Write overwrite, Receipt receipt) {
        // A quorum that includes a node which has lost its data need not have seen them.
        overwrite.predecessors.removeIf(old -> !stage.checks.isOwed(stage.upsets.of(old)));
        if (overwrite.isRanked) {
            overwrite.predecessors.stream()
                    .filter(old -> old.endNanos < overwrite.rankNanos - Ledger.CLOCK_NANOS)
                    .forEach(overwrite.beats::add);
        }
        if (areInForce(call) ? Call.overlaps(receipt) && !overwrite.hasId : receipt.fallbacks() == 0) {
            overwrite.replaces.addAll(overwrite.predecessors);
        }
    }

    /**
     * The writes that can explain why a read lacks this one.
     *
     * @param isCurrentOnly whether the read leaves out the values that were passed over
     */
    List<Write> after(Write write, Predicate<Write> isWanted, boolean isCurrentOnly, RankErrors errors) {
        boolean mayBeHidden = mayBeHidden(write, isCurrentOnly);
        return Stream.concat(
                        write.successors.stream().filter(isWanted),
                        overwritesBeside(write)
                                .filter(isWanted)
                                .filter(overwrite -> mayReplace(overwrite, write, errors)
                                        || mayBeHidden && mayOutrank(overwrite, write, errors)))
                .toList();
    }

    /** An import overwrites as a client does, so a wrong clock can raise its rank above that of a later write. That write is only passed over. */
    boolean mayBeHiddenByImport(Write write, boolean isCurrentOnly) {
        return write.key.space().isCausal()
                && mayBeHidden(write, isCurrentOnly)
                && stage.ledger
                        .importEndNanos(write.key)
                        .filter(endNanos ->
                                write.rankNanos - new RankErrors(stage).nanosAfterImport(endNanos, write) <= endNanos)
                        .isPresent();
    }

    /** The store has reported that a write of a causal keyspace has lost to a later one. */
    void checkLoser(Write write) {
        RankErrors errors = new RankErrors(stage);
        if (stage.checks.isOwed(Excuse.IMPORT
                        .when(stage.ledger.isOverwritten(write))
                        .or(() -> Excuse.WRONG_CLOCK.when(mayBeHiddenByImport(write, true))))
                && overwritesBeside(write).noneMatch(overwrite -> mayOutrank(overwrite, write, errors))) {
            stage.violation("discard", write + " is reported as discarded, but no overwrite can rank above it");
        }
    }

    void noteDiscarded(Space space, DiscardedWrite discarded) {
        Key key = Key.of(space, discarded.key());
        List<Write> found =
                stage.ledger.find(key, Call.texts(discarded.value().stream().toList()));
        stage.note(found + " was passed over and is removed");
        found.forEach(write -> {
            write.isDiscarded = true;
            checkLoser(write);
        });
    }

    /** Why a value may be current although an overwrite must beat it. */
    Optional<Excuse> wrongOrder(Write old, Write overwrite) {
        return Excuse.WRONG_CLOCK.when(old.endNanos + new RankErrors(stage).nanosBetween(old, overwrite)
                >= overwrite.rankNanos - Ledger.CLOCK_NANOS);
    }

    private boolean mayBeHidden(Write write, boolean isCurrentOnly) {
        return isCurrentOnly || write.isDiscarded || mayGoUnreported(write);
    }

    /** An update does not show its function what was passed over, and its node reports the removal only when it ends, so not if that node fails. */
    private boolean mayGoUnreported(Write write) {
        return !areHeard()
                || stage.ledger
                        .writes(write.key)
                        .anyMatch(other ->
                                other.isUpdate && other != write && !other.isRefused && other.end == Long.MAX_VALUE);
    }

    private Stream<Write> overwritesBeside(Write write) {
        return stage.ledger.writes(write.key).filter(other -> other.isOverwrite && other != write);
    }

    /** A write id fixes the time, so that a late attempt replaces nothing newer. */
    private boolean mayReplace(Write overwrite, Write write, RankErrors errors) {
        return overwrite.end > write.start && (!overwrite.hasId || mayOutrank(overwrite, write, errors));
    }

    private boolean mayOutrank(Write overwrite, Write write, RankErrors errors) {
        long latestNanos = overwrite.hasId ? overwrite.rankNanos : overwrite.endNanos;
        long earliestNanos = write.rankNanos - Ledger.CLOCK_NANOS;
        return latestNanos >= earliestNanos || latestNanos + errors.nanosBetween(overwrite, write) >= earliestNanos;
    }
}
