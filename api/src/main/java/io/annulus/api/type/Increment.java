package io.annulus.api.type;

/**
 * An idempotent increment. It counts once, however often and on whichever node it is submitted, so it can be retried until it succeeds. Its
 * id, the writer and sequence, belongs to one counter and one delta.
 *
 * <p>Each writer numbers its increments of a counter 1, 2, 3 and so on, like the offsets of a log. Avoid gaps: the counter stores each
 * increment above a gap separately, and only the sum of those below. If you abandon an increment that was certainly not applied, submit a
 * delta of 0 under its number.
 *
 * @param writer the writer's id: a random number that is drawn once and not shared
 * @param sequence the number of this increment among the writer's increments of the counter, from 1
 * @param delta the amount to add, which may be negative
 */
public record Increment(long writer, long sequence, long delta) {

    public Increment {
        if (sequence < 1) {
            throw new IllegalArgumentException(
                    "The sequence of an increment must be at least 1, but is " + sequence + ".");
        }
    }
}
