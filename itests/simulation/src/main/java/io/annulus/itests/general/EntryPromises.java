package io.annulus.itests.general;

import java.util.List;
import java.util.Optional;

/**
 * Which writes of an entry a call must find, and which of two writes must win. Without receipts, it knows only where and when each call ran.
 *
 * @param firstNanos when the entry was first used
 * @param calls all calls so far
 */
record EntryPromises(Stage stage, Key key, long firstNanos, List<EntryCall> calls) {

    /** Right clocks count milliseconds, and a timestamp may be raised a little. */
    private static final long RESOLUTION_NANOS = 5_000_000L;

    /** Nodes adopt timestamps that are a little ahead. */
    private static final long ADOPTED_NANOS = 1_000_000_000L;

    /** Whether a call must find a write, unless an excuse applies. */
    boolean reaches(EntryCall write, EntryCall call) {
        return isAcknowledgedFor(write, call)
                || write.firstReader.filter(get -> comesAfter(call, get)).isPresent();
    }

    /** A default read succeeds only with a majority of the owners. */
    private boolean isAcknowledgedFor(EntryCall write, EntryCall call) {
        if (!write.isDone() || write.end > call.start) {
            return false;
        }
        if (write.call.region() != call.call.region()) {
            return call.caughtUpWith.contains(write.call.region()) && write.generations.equals(call.generations);
        }
        return comesAfter(call, write)
                && (write.wasOnWholeRing()
                        || call.side
                                .filter(side -> side.isWhole || write.side.equals(call.side))
                                .isPresent());
    }

    /** Whether a call began after another had ended, on the same data. */
    private static boolean comesAfter(EntryCall call, EntryCall other) {
        return other.end < call.start
                && other.call.region() == call.call.region()
                && other.call.generation() == call.call.generation()
                && !call.isOvertaken;
    }

    /** Why a write may be gone, or may have come back, when a call ends. */
    Optional<Excuse> excuse(EntryCall write, EntryCall call) {
        Region origin = write.call.region();
        List<Excuse> causes = stage.reachOf(origin).stream()
                .flatMap(region -> stage.upsets.between(write.start, call.end, region, key))
                .toList();
        long lost = stage.upsets.lostNodes(write.start, call.end, origin, key)
                + (origin == call.call.region()
                        ? 0
                        : stage.upsets.lostNodes(write.start, call.end, call.call.region(), key));
        // A majority of three owners bears one loss. Any other write may have depended on one node, or on a hint.
        boolean isOnOwners = write.wasOnWholeRing();
        boolean bearsLoss = isOnOwners && origin.lowestCopies >= 3 && origin == call.call.region();
        return causes.stream()
                .filter(cause -> cause != Excuse.LOST_NODE)
                .findFirst()
                .or(() -> Excuse.IN_FLIGHT.when(write.isOvertaken))
                .or(() -> Excuse.LINK_CHANGE.when(mayBePurgedBeforeOldData(write, call)))
                .or(() -> Excuse.LOST_NODE.when(bearsLoss ? lost > 1 : lost > 0 || !causes.isEmpty()))
                .or(() -> Excuse.HELD_HINTS.when(
                        !isOnOwners && stage.upsets.since(call.end, origin, key).anyMatch(Excuse.HELD_HINTS::equals)));
    }

    /** Whether a read may show a copy of a write that another region than the update's has imported. That copy is a plain write, and beats the update. */
    boolean mayBeImportedApartFrom(EntryCall update, EntryCall shown, EntryCall read) {
        return stage.reachOf(update.call.region()).stream()
                .filter(region -> region != update.call.region())
                .flatMap(region -> stage.upsets.between(shown.start, read.end, region, key))
                .anyMatch(Excuse.IMPORT::equals);
    }

    /** A purged tombstone leaves nothing of the writes up to it that could beat the old data of another region. */
    private boolean mayBePurgedBeforeOldData(EntryCall write, EntryCall call) {
        return stage.upsets.hasAcceptedOldData(write.start, call.end)
                && calls.stream()
                        .filter(other -> other.kind == EntryCall.Kind.DELETE && other.mayHaveWritten())
                        .anyMatch(delete -> (!delete.isDone() || delete.end > write.start)
                                && stage.upsets.hasAcceptedOldData(delete.start, call.end));
    }

    /** Whether a write had taken effect for good when a call began. */
    boolean owes(EntryCall write, EntryCall call) {
        return isAcknowledgedFor(write, call) && excuse(write, call).isEmpty();
    }

    /** Whether a plain write must win over an earlier write, whatever was cut or down between them. */
    boolean beats(EntryCall later, EntryCall earlier) {
        if (earlier.wasOnWholeRing() && later.wasOnWholeRing() && owes(earlier, later)) {
            return true;
        }
        boolean isLater = earlier.isDone() && earlier.isQueuedBefore(later)
                || earlier.appliedNanos < later.startNanos - RESOLUTION_NANOS;
        return isLater && wrongClock(earlier, later.startNanos, later.endNanos).isEmpty();
    }

    /** Present if a write's timestamp may be above those that are given out between two times. It may have inherited that of any earlier write. */
    Optional<Excuse> wrongClock(EntryCall write, long fromNanos, long toNanos) {
        long ahead = stage.clocks
                .of(stage.world.nodes(), firstNanos - ADOPTED_NANOS, toNanos)
                .aheadNanos();
        long behind = stage.clocks.of(stage.world.nodes(), fromNanos, toNanos).behindNanos();
        return Excuse.WRONG_CLOCK.when(
                ahead + behind > 0 && write.appliedNanos > fromNanos - ahead - behind - ADOPTED_NANOS);
    }
}
