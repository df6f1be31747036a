package io.annulus.itests.general;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** One put, delete, increment or change of a set, whatever became of it. Every value is unique. */
final class Write {

    final Key key;

    /** Empty for a delete. */
    final Optional<String> value;

    final Region origin;
    final long start;
    final long startNanos;

    /** The values that it is certain to replace. */
    final List<Write> replaces = new ArrayList<>();

    /** The writes that had seen this one. */
    final List<Write> successors = new ArrayList<>();

    long end = Long.MAX_VALUE;
    long endNanos = Long.MAX_VALUE;

    /** Stand-ins were among a majority that acknowledged it. */
    boolean hasSloppyQuorum;

    /** The store has said that it was not applied. */
    boolean isRefused;

    /** The operator has accepted that it comes back after it was replaced. */
    boolean mayReturn;

    /** The generation of its region that acknowledged it, as long as nothing can have brought it to a later one. */
    OptionalLong generation = OptionalLong.empty();

    Write(Call call, Key key, Optional<String> value) {
        this.key = key;
        this.value = value;
        this.origin = call.region();
        this.start = call.start();
        this.startNanos = call.stage().world.nanos();
    }

    boolean isIn(Set<String> shown) {
        return value.filter(shown::contains).isPresent();
    }

    @Override
    public String toString() {
        return value.orElse("a delete") + " of " + key;
    }
}
