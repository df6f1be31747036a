package io.annulus.versioning;

/**
 * What a client's context says about the record that it came from.
 *
 * @param overwrite the rank of that record's latest overwrite
 * @param top its greatest rank, which a write with this context must reach
 */
record Seen(CausalContext dots, Rank overwrite, Rank top) {

    static final Seen NOTHING = new Seen(CausalContext.EMPTY, Rank.NONE, Rank.NONE);

    /** With the rank of the record's values, whether or not it has an overwrite. */
    static Seen basisOf(CausalRecord record) {
        return new Seen(ContextMarks.visible(record.context()), record.overwrite(), record.top());
    }

    /** A record without an overwrite gives a context that nodes below feature level 5 can read. */
    static Seen of(CausalRecord record) {
        return record.overwrite().isNone() ? NOTHING.with(ContextMarks.visible(record.context())) : basisOf(record);
    }

    Seen with(CausalContext others) {
        return new Seen(others, overwrite, top);
    }

    Seen join(Seen other) {
        return new Seen(dots.join(other.dots), overwrite.max(other.overwrite), top.max(other.top));
    }
}
