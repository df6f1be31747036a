package io.annulus.itests.general;

import io.annulus.simulator.SimulatedNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** One put, delete, increment or change of a set, whatever became of it. Every value is unique. */
final class Write {

    /** The operator has accepted that a value comes back in some regions, although writes that began before a tick have replaced it. */
    record Return(Excuse cause, List<Region> regions, long tick) {}

    final Key key;

    /** Empty for a delete. */
    final Optional<String> value;

    final Region origin;
    final long start;
    final long startNanos;

    /** The values that it is certain to replace. */
    final List<Write> replaces = new ArrayList<>();

    /** For an overwrite, the values that a quorum read had to see at its start. */
    final List<Write> predecessors = new ArrayList<>();

    /** The values that it is certain to replace or pass over. */
    final List<Write> beats = new ArrayList<>();

    /** The writes that had seen this one. */
    final List<Write> successors = new ArrayList<>();

    /** The node of its call, and those in its receipt. */
    final Set<SimulatedNode> nodes = new HashSet<>();

    final List<Return> returns = new ArrayList<>();

    long end = Long.MAX_VALUE;
    long endNanos = Long.MAX_VALUE;

    /** The earliest time by which it may rank: its start, that of its write id, or that of the values which an update has read. */
    long rankNanos;

    /** A put or delete of a plain causal key that replaces whatever it finds. */
    boolean isOverwrite;

    /** It began at a feature level at which overwrites have a rank. */
    boolean isRanked;

    boolean isUpdate;
    boolean hasId;

    /** A listener has heard that it was passed over and removed. */
    boolean isDiscarded;

    /** Stand-ins were among a majority that acknowledged it. */
    boolean hasSloppyQuorum;

    /** The store has said that it was not applied. */
    boolean isRefused;

    /** Its write id was resolved as not applied, which holds while the owners remember that. */
    boolean isBarred;

    /** The generation of its region that acknowledged it, as long as nothing can have brought it to a later one. */
    OptionalLong generation = OptionalLong.empty();

    Write(Call call, Key key, Optional<String> value) {
        this.key = key;
        this.value = value;
        this.origin = call.region();
        this.start = call.start();
        nodes.add(call.node().node());
        this.startNanos = call.stage().world.nanos();
        rankNanos = startNanos;
    }

    /** Why a region may show this value after a later write. */
    Optional<Excuse> returnAfter(Write later, Region region) {
        return returns.stream()
                .filter(accepted ->
                        later.start < accepted.tick() && accepted.regions().contains(region))
                .map(Return::cause)
                .findFirst();
    }

    boolean isIn(Set<String> shown) {
        return value.filter(shown::contains).isPresent();
    }

    @Override
    public String toString() {
        return value.orElse("a delete") + " of " + key;
    }
}
