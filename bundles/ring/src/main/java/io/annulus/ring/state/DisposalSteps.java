package io.annulus.ring.state;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.spi.metadata.Disposables;
import io.annulus.spi.metadata.MetadataKey;
import io.annulus.spi.metadata.MetadataKey.Family;
import io.annulus.spi.metadata.TextCodec;
import io.annulus.spi.ring.RingKeyspaces;
import io.annulus.support.peer.Majority;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The steps from one ring to the next by which {@link Disposables} go. See docs/design/disposable.md. Pure. */
public final class DisposalSteps {

    /** The disposable members whose loss {@code kv:recover} has accepted, until their job has ended and the seeds no longer list them. */
    public static final Family<Long, NodeId> WRITTEN_OFF =
            MetadataKey.family("written-off/STORE_ID", TextCodec.HEX, TextCodec.NODE);

    private DisposalSteps() {}

    /** The present and future members; one may occur twice. */
    public static Stream<RingMember> named(RingValue ring) {
        return Stream.concat(ring.ofBothLayouts(), Move.newcomersOf(ring.waiting()));
    }

    /** The members that hold whole arcs: the present owners, and after a switch the new ones too. */
    public static Stream<RingMember> owners(RingValue ring) {
        return Stream.concat(
                        ring.layout().members().stream(),
                        ring.move().filter(Move::isSwitched).stream().flatMap(move -> move.target().members().stream()))
                .filter(member -> member.weight() > 0);
    }

    /** Whether an owner is not disposable, so that the ring never starts empty. */
    public static boolean hasLastingOwner(RingValue ring) {
        Disposables disposables = new Disposables(ring.agreed());
        return !owners(ring).allMatch(owner -> disposables.include(owner.storeId()));
    }

    /** The changes of the running job, and then the waiting ones. */
    public static Stream<RingChange> pending(RingValue ring) {
        return Stream.concat(ring.move().stream().flatMap(move -> move.changes().stream()), ring.waiting().stream());
    }

    /**
     * Commits leaves and removals. If only disposable nodes come and go, everything that has not switched yet becomes one job, so that a stop
     * waits for at most two. An operator's job keeps its place.
     */
    public static RingValue committed(RingValue ring, List<RingChange> departures) {
        Optional<Move> switched = ring.move().filter(Move::isSwitched);
        List<RingChange> open = Stream.concat(
                        switched.isPresent() ? ring.waiting().stream() : pending(ring), departures.stream())
                .distinct()
                .toList();
        if (ring.move().filter(Move::paused).isPresent()
                || open.size() > RingSteps.MAX_WAITING
                || !open.stream().allMatch(change -> isOfDisposable(ring, change))) {
            return RingSteps.committed(ring, departures);
        }
        List<RingChange> merged = merged(open);
        if (switched.isPresent()) {
            return ring.next().with(switched, merged, ring.ended());
        }
        return RingSteps.begunInstead(ring, merged);
    }

    /** A node that goes before it has joined needs no change. Leaves come last, so that it is a leave that is dropped if no owner would remain. */
    private static List<RingChange> merged(List<RingChange> changes) {
        List<NodeId> joining = Move.newcomersOf(changes).map(RingMember::node).toList();
        List<NodeId> withdrawn = changes.stream()
                .flatMap(change -> departing(change).stream())
                .filter(joining::contains)
                .toList();
        return changes.stream()
                .filter(change -> !withdrawn.contains(
                        change instanceof RingChange.Join join
                                ? join.member().node()
                                : departing(change).orElseThrow()))
                .sorted(Comparator.comparing(RingChange.Leave.class::isInstance))
                .toList();
    }

    private static Optional<NodeId> departing(RingChange change) {
        if (change instanceof RingChange.Leave leave) {
            return Optional.of(leave.node());
        }
        return change instanceof RingChange.Remove removal ? Optional.of(removal.dead()) : Optional.empty();
    }

    /** Only an operator joins a node under the name of a present member. */
    private static boolean isOfDisposable(RingValue ring, RingChange change) {
        Disposables disposables = new Disposables(ring.agreed());
        if (change instanceof RingChange.Join join) {
            return disposables.include(join.member().storeId())
                    && ring.layout().member(join.member().node()).isEmpty();
        }
        return departing(change)
                .filter(node -> named(ring)
                        .filter(member -> member.node().equals(node))
                        .allMatch(member -> disposables.include(member.storeId())))
                .isPresent();
    }

    /** Whether a disposable member is handing over its arcs. */
    public static boolean hasLeave(RingValue ring) {
        return pending(ring).anyMatch(change -> change instanceof RingChange.Leave && isOfDisposable(ring, change));
    }

    /** The directories of the owners of every arc that lacks a majority of present owners in some keyspace. New owners count once they serve reads. */
    public static Set<Long> withoutMajority(EvenRing ring, Predicate<RingMember> isPresent) {
        Set<Long> owners = new TreeSet<>();
        RingKeyspaces.ownersOfArcs(ring)
                .filter(set -> !Majority.among(set, owner -> !ring.isDead(owner) && isPresent.test(owner)))
                .forEach(set -> set.forEach(owner -> owners.add(owner.storeId())));
        return owners;
    }
}
