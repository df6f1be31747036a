package io.annulus.itests.soak.check;

/** What the end of a call promises. */
public enum Ending {
    /** It succeeded with overlapping quorums. */
    STRICT,
    /** It succeeded with a weaker receipt. Such a read proves nothing, and such a write must show once all hints are delivered. */
    WEAK,
    /** It failed, and may have been applied. */
    UNKNOWN,
    /** It failed, and was not applied. */
    REFUSED;

    public boolean succeeded() {
        return this == STRICT || this == WEAK;
    }
}
