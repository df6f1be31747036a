package io.annulus.itests.general;

import io.annulus.api.AnnulusException;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.itests.general.Connectivity.Side;
import io.annulus.testkit.wiring.SimulatedAnnulus;

/** A default call that has failed. Every call must succeed on a whole ring, and a put or delete wherever W members are connected. */
record EntryFailure(Key key, EntryCall failed, AnnulusException failure) {

    void judge() {
        Stage stage = failed.call.stage();
        failed.side
                .filter(side -> side.isWhole || failed.isPlainWrite() && hasEnoughMembers(side))
                .filter(side -> side.nodes.stream().noneMatch(this::reportsCause))
                .ifPresent(side -> stage.violation(
                        "writable",
                        failed + " of " + key + " failed although " + side.nodes.size() + " nodes were connected: "
                                + failure));
    }

    /** These faults are too expensive to look for before a call has failed. Writes go on in a range in doubt. */
    private boolean reportsCause(SimulatedAnnulus node) {
        return node.annulus().orElseThrow().diagnose().stream()
                .anyMatch(
                        problem -> problem.stopsService() || problem.kind().equals("doubt") && !failed.isPlainWrite());
    }

    private boolean hasEnoughMembers(Side side) {
        KeyspaceSettings settings = failed.call.keyspace().settings();
        Ring ring = Region.ringOf(failed.call.node());
        long members = ring.members().stream()
                .filter(member -> member.weight() > 0
                        && side.nodes.stream().map(Region::idOf).anyMatch(member.node()::equals))
                .count();
        return settings.sloppy()
                && members
                        >= ring.replicas(Token.of(key.bytes()), settings).read().writes();
    }
}
