package io.annulus.api;

/**
 * How far the result of a read may lag behind acknowledged writes. Immutable.
 *
 * @see ReadOptions#staleness
 */
public sealed interface Staleness {

    /** The staleness of every level but {@link ReadOptions.Level#BOUNDED}. */
    Staleness NONE = new None();

    /** The read names no bound, so only its level decides what it sees. */
    record None() implements Staleness {}

    /** The result may miss the writes of the last {@code millis} milliseconds; see {@link ReadOptions#bounded}. */
    record Age(int millis) implements Staleness {}

    /** The result may miss the last {@code count} writes of the key; see {@link ReadOptions#versionsBehind}. */
    record Versions(int count) implements Staleness {}
}
