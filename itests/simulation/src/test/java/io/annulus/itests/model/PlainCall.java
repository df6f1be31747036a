package io.annulus.itests.model;

/**
 * A call in {@link PlainWriteModel}. A put writes its letter, and an update appends its letter to what it read.
 *
 * @param node the owner that composes it, or the stand-in
 * @param idTimestamp the time in its write id, or 0 without one
 */
record PlainCall(Kind kind, Path path, int node, String letter, long idTimestamp) {

    static final int OWNERS = 3;
    static final int STAND_IN = OWNERS;

    enum Kind {
        PUT,
        DELETE,
        UPDATE,
        GET
    }

    enum Path {
        /** It asks a majority of the owners. */
        MAJORITY,
        /** A write reaches no majority, and its node uses only what it has. */
        ALONE,
        /** An update takes the key's turn before it reads. */
        TURN,
        /** The previous call is sent again under its write id. No client waits for it. */
        RETRY
    }

    static PlainCall put(String letter, int node) {
        return new PlainCall(Kind.PUT, Path.MAJORITY, node, letter, 0);
    }

    static PlainCall delete(int node) {
        return new PlainCall(Kind.DELETE, Path.MAJORITY, node, "", 0);
    }

    /** Through the first owner. */
    static PlainCall update(String letter) {
        return new PlainCall(Kind.UPDATE, Path.MAJORITY, 0, letter, 0);
    }

    static PlainCall get() {
        return new PlainCall(Kind.GET, Path.MAJORITY, 0, "", 0);
    }

    PlainCall alone() {
        return new PlainCall(kind, Path.ALONE, node, letter, idTimestamp);
    }

    PlainCall inTurn() {
        return new PlainCall(kind, Path.TURN, node, letter, idTimestamp);
    }

    PlainCall through(int other) {
        return new PlainCall(kind, path, other, letter, idTimestamp);
    }

    PlainCall withId(long timestamp) {
        return new PlainCall(kind, path, node, letter, timestamp);
    }

    PlainCall retriedThrough(int other) {
        return new PlainCall(kind, Path.RETRY, other, letter, idTimestamp);
    }

    boolean isPlainWrite() {
        return kind == Kind.PUT || kind == Kind.DELETE;
    }
}
