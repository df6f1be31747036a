package io.annulus.itests.general;

import io.annulus.api.AnnulusException;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.Token;
import io.annulus.itests.general.Connectivity.Side;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A default call that has failed. Every call must succeed on a whole ring, and a put or delete wherever W members are connected. */
record EntryFailure(Key key, EntryCall failed, AnnulusException failure) {

    private static final Set<String> FAULTS = Set.of(Problem.SLOW_DISK, Problem.HUNG_DISK, Connectivity.OUTDATED);

    void judge() {
        Stage stage = failed.call.stage();
        failed.side
                .filter(side -> side.isWhole && hasEnoughNodes(side) || failed.isPlainWrite() && hasEnoughMembers(side))
                .filter(side -> side.nodes.stream().noneMatch(this::reportsCause))
                .ifPresent(side -> stage.violation(
                        "writable",
                        failed + " of " + key + " failed although " + side.nodes.size() + " nodes were connected: "
                                + failure));
    }

    /**
     * A sync may outlast the fault that made it slow. An unfinished restore refuses calls that depend on missing keys. Puts and deletes go on in
     * a range in doubt.
     */
    private boolean reportsCause(SimulatedAnnulus node) {
        return InPlaceRestores.knowsOfRestore(node)
                || node.annulus().orElseThrow().diagnose().stream()
                        .anyMatch(problem -> problem.stopsService()
                                || FAULTS.contains(problem.kind())
                                || problem.kind().equals("doubt") && !failed.isPlainWrite());
    }

    /**
     * A joiner counts toward W, is read from, and is the witness of a moved directory before it is a member. While it is down, a key can
     * therefore lack a quorum.
     */
    private boolean hasEnoughNodes(Side side) {
        Ring ring = Region.ringOf(failed.call.node());
        Set<NodeId> connected = side.nodes.stream().map(Region::idOf).collect(Collectors.toSet());
        if (ring.targetMembers().stream().allMatch(member -> connected.contains(member.node()))) {
            return true;
        }
        Set<NodeId> admitted = side.nodes.stream()
                .filter(node -> node.annulus().orElseThrow().ring().standing() != RingState.Standing.AMNESIAC)
                .map(Region::idOf)
                .collect(Collectors.toSet());
        Replicas replicas =
                ring.replicas(Token.of(key.bytes()), failed.call.keyspace().settings());
        Predicate<ReplicaSet> hasReaders = set -> set.list().owners().stream()
                        .filter(owner -> admitted.contains(owner.node()))
                        .count()
                >= set.reads();
        boolean mayWriteBack = replicas.read().reads() >= replicas.read().majority();
        boolean isReadable = hasReaders.test(replicas.read())
                && (!mayWriteBack || replicas.write().stream().allMatch(hasReaders));
        return (isReadable || failed.isPlainWrite())
                && replicas.write().stream().allMatch(set -> connected.size() >= set.writes());
    }

    private boolean hasEnoughMembers(Side side) {
        KeyspaceSettings settings = failed.call.keyspace().settings();
        Ring ring = Region.ringOf(failed.call.node());
        Set<NodeId> connected = side.nodes.stream().map(Region::idOf).collect(Collectors.toSet());
        long members = ring.members().stream()
                .filter(member -> member.weight() > 0 && connected.contains(member.node()))
                .filter(member -> ring.targetMembers().stream()
                        .anyMatch(target -> target.weight() > 0 && target.node().equals(member.node())))
                .count();
        return settings.sloppy()
                && ring.replicas(Token.of(key.bytes()), settings).write().stream()
                        .allMatch(set -> members >= set.writes());
    }
}
