package io.annulus.itests.general;

import io.annulus.itests.general.Connectivity.Side;
import io.annulus.simulator.SimulatedLoop;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** One default call on an entry, with what its caller has learned. Every written value is unique. */
final class EntryCall {

    enum Kind {
        GET,
        PUT,
        DELETE,
        UPDATE
    }

    enum Outcome {
        /** No reply has come. A write may take effect at any time. */
        PENDING,
        /** It failed, and may still take effect. */
        UNKNOWN,
        /** It failed and changed nothing. */
        REFUSED,
        /** It succeeded. */
        DONE
    }

    final Kind kind;
    final Call call;
    final long start;
    final long startNanos;

    /** The incarnation of its node. */
    final SimulatedLoop process;

    /** The keyspace's generation in each region when it began. */
    final List<Long> generations;

    /** Where it began and, once it has ended, only if that side has lasted. */
    Optional<Side> side;

    Outcome outcome = Outcome.PENDING;
    long end = Long.MAX_VALUE;
    long endNanos = Long.MAX_VALUE;

    /** A write was applied before this time, because it was acknowledged or its value was read. */
    long appliedNanos = Long.MAX_VALUE;

    /** The first get that returned its value. */
    Optional<EntryCall> firstReader = Optional.empty();

    /** Whether it ended while the operator replaced data, or after its node's keyspace was truncated. */
    boolean isOvertaken;

    /** What a put writes, or the last result of an update's function. */
    Optional<String> value = Optional.empty();

    /** What a get returned, or an update's function received last. Several values mean a conflict, and may include some that are not part of it. */
    List<String> seen = List.of();

    /** The result of {@code values()}, which a typed map does not offer. */
    Optional<List<String>> values = Optional.empty();

    /** The other regions whose writes had all arrived when a get began. */
    List<Region> caughtUpWith = List.of();

    EntryCall(Kind kind, Call call, Optional<Side> side, List<Long> generations) {
        this.kind = kind;
        this.call = call;
        this.side = side;
        this.generations = generations;
        start = call.stage().tick();
        startNanos = call.stage().world.nanos();
        process = call.node().node().loop();
    }

    boolean isDone() {
        return outcome == Outcome.DONE;
    }

    boolean isPlainWrite() {
        return kind == Kind.PUT || kind == Kind.DELETE;
    }

    boolean mayHaveWritten() {
        return outcome != Outcome.REFUSED && (kind == Kind.DELETE || value.isPresent());
    }

    boolean hasRead() {
        return isDone() && !isPlainWrite();
    }

    /** Whether it succeeded while all members were connected. */
    boolean wasOnWholeRing() {
        return isDone() && side.filter(own -> own.isWhole).isPresent();
    }

    /** Whether one node got this write and then the other, and must apply them in that order. */
    boolean isQueuedBefore(EntryCall other) {
        return process == other.process && start < other.start && kind != Kind.GET && other.kind != Kind.GET;
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT)
                + (isPlainWrite() ? "" : " " + seen)
                + value.map(text -> " " + text).orElse("")
                + " at " + call + " (" + startNanos / 1_000_000 + " ms, " + start + ".."
                + (isDone() ? Long.toString(end) : outcome) + ")";
    }
}
