package io.annulus.itests.soak.check;

import java.util.Optional;

/** A result that contradicts what the store has acknowledged. */
public record Violation(String kind, String text) {
    public static final String LOST = "lost write";
    public static final String RESURRECTED = "resurrected value";
    public static final String CORRUPT = "corrupt value";
    public static final String MISCOUNTED = "miscounted value";
    public static final String LOCK = "broken lock";

    static Optional<Violation> of(String kind, String text) {
        return Optional.of(new Violation(kind, text));
    }
}
