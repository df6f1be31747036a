package io.annulus.checkers.judge;

import io.annulus.checkers.history.Answer;
import io.annulus.checkers.history.Function;
import io.annulus.checkers.history.History;
import io.annulus.checkers.history.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whatever is asked after the last fault has ended is done within a bound; a compare-and-set may find something else than it
 * wants. What was asked before has some answer that bound after the last fault, unless its node was struck meanwhile: then the
 * client may never be told.
 *
 * <p>Not seen: operations before the peace whose node was struck, and all of a run that never has peace.
 */
public final class LivenessJudge implements Judge {

    private final long boundNanos;

    /** A judge that allows each operation so long. */
    public LivenessJudge(Duration bound) {
        this.boundNanos = bound.toNanos();
        if (boundNanos <= 0) {
            throw new IllegalArgumentException("The liveness bound must be positive, but is " + bound + ".");
        }
    }

    @Override
    public String name() {
        return "liveness";
    }

    @Override
    public List<Violation> judge(History history) {
        long peace = history.setting().peaceNanos();
        if (peace == Long.MAX_VALUE) {
            return List.of();
        }
        boolean longEnough = lastNanos(history) - peace >= boundNanos;
        List<Violation> violations = new ArrayList<>();
        for (Operation operation : history.operations()) {
            Optional<String> fault = Optional.empty();
            if (operation.startNanos() >= peace) {
                fault = faultInPeace(operation);
            } else if (longEnough && !wasStruck(history, operation)) {
                fault = faultBefore(operation, peace);
            }
            fault.ifPresent(
                    text -> violations.add(new Violation(name(), operation.key(), text, List.of(operation.index()))));
        }
        return violations;
    }

    private Optional<String> faultInPeace(Operation operation) {
        if (operation.answer().isEmpty()) {
            return Optional.of(named(operation) + " started after the last fault and never completed");
        }
        Answer answer = operation.answer().get();
        boolean mismatch = operation.function() == Function.CAS
                && operation.isFailed()
                && answer.error().equals("mismatch");
        boolean done = operation.isOk() || answer.error().equals(Answer.HOLDERS_UNKNOWN);
        boolean goesOn = answer.error().equals(Answer.REPEATED);
        if (!done && !goesOn && !mismatch && !isRefusedInDoubt(operation, answer)) {
            return Optional.of(named(operation) + " started after the last fault and ended with " + answer.ending()
                    + ": " + answer.error());
        }
        long took = answer.nanos() - operation.startNanos();
        return took <= boundNanos
                ? Optional.empty()
                : Optional.of(named(operation) + " started after the last fault and took " + took + " ns; the limit is "
                        + boundNanos + " ns");
    }

    /** An atomic read is refused in a range in doubt until an operator accepts the loss. Only there do unadmitted answers count. */
    private static boolean isRefusedInDoubt(Operation operation, Answer answer) {
        return !operation.function().isWrite()
                && operation.isFailed()
                && answer.receipt()
                        .filter(receipt -> receipt.received() >= receipt.required()
                                && receipt.admittedOwners() < receipt.received())
                        .isPresent();
    }

    private Optional<String> faultBefore(Operation operation, long peace) {
        if (operation.answer().isEmpty()) {
            return Optional.of(named(operation)
                    + " never completed, although its node had no fault and the cluster was fault-free for "
                    + boundNanos + " ns");
        }
        long late = operation.answer().get().nanos() - peace;
        return late <= boundNanos
                ? Optional.empty()
                : Optional.of(named(operation) + " completed " + late + " ns after the last fault; the limit is "
                        + boundNanos + " ns");
    }

    private static String named(Operation operation) {
        return operation.function() + " at " + operation.invocation().node();
    }

    /** Any fault of the node counts: one that began earlier may have been under way. */
    private static boolean wasStruck(History history, Operation operation) {
        return history.incidents().stream()
                .anyMatch(incident ->
                        incident.node().equals(operation.invocation().node()));
    }

    private static long lastNanos(History history) {
        Stream<Long> asked = history.operations().stream().map(Operation::startNanos);
        Stream<Long> answered =
                history.operations().stream().flatMap(operation -> operation.answer().map(Answer::nanos).stream());
        return Stream.concat(asked, answered).max(Long::compare).orElse(Long.MIN_VALUE);
    }
}
