package io.annulus.itests.general;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes a default get and a default put through one node every second, from a failed call of a client until they work again. The other clients
 * call too seldom, and with too many options, to show whether default calls fail.
 */
final class DefaultCallProbe {

    static final int FAILING_SECONDS = 15;

    /** Most calls must fail in each part of this length, so that a short burst does not count as 15 s. */
    private static final int PART_SECONDS = 5;

    private static final long SECOND_NANOS = 1_000_000_000L;
    private static final int ENDING_SUCCESSES = 4;
    private static final byte[] ABSENT_KEY = "probe".getBytes(StandardCharsets.UTF_8);

    private record Outcome(long nanos, boolean isPut, boolean hasFailed) {}

    private final Call first;
    private final Object incarnation;
    private final Deque<Outcome> outcomes = new ArrayDeque<>();
    private int successes;
    private boolean hasFailedOnce;

    DefaultCallProbe(Call failed) {
        first = failed;
        incarnation = failed.node().annulus();
    }

    Call first() {
        return first;
    }

    boolean hasFailed() {
        return hasFailedOnce;
    }

    boolean isOver() {
        return successes >= ENDING_SUCCESSES || !first.node().annulus().equals(incarnation);
    }

    /** @param puts makes a default put, if the run allows one now, and reports whether it has failed */
    void step(BiConsumer<Call, Consumer<Boolean>> puts) {
        Call.at(first.stage(), first.region(), first.node(), first.space())
                .filter(call -> !call.node().node().loop().isPaused())
                .ifPresent(call -> {
                    call.send(
                            keyspace -> keyspace.get(ABSENT_KEY),
                            result -> end(false, false),
                            error -> end(false, true));
                    puts.accept(call, hasFailed -> end(true, hasFailed));
                });
    }

    /** Whether most gets, or most puts, have failed throughout the last 15 s. */
    boolean keepsFailing() {
        long now = first.stage().world.nanos();
        outcomes.removeIf(outcome -> now - outcome.nanos() >= FAILING_SECONDS * SECOND_NANOS);
        return Stream.of(false, true)
                .anyMatch(isPut -> IntStream.range(0, FAILING_SECONDS / PART_SECONDS)
                        .allMatch(part -> mostFail(outcomes.stream()
                                .filter(outcome -> outcome.isPut() == isPut)
                                .filter(outcome -> (now - outcome.nanos()) / (PART_SECONDS * SECOND_NANOS) == part)
                                .toList())));
    }

    private static boolean mostFail(List<Outcome> part) {
        return part.size() >= 3 && 2 * part.stream().filter(Outcome::hasFailed).count() > part.size();
    }

    private void end(boolean isPut, boolean hasFailed) {
        outcomes.add(new Outcome(first.stage().world.nanos(), isPut, hasFailed));
        hasFailedOnce |= hasFailed;
        successes = hasFailed ? 0 : successes + 1;
    }
}
