package io.annulus.ring.state;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.ring.placement.Layout;
import io.annulus.ring.placement.Rebalance;
import io.annulus.spi.metadata.BackupSeries;
import io.annulus.spi.metadata.Disposables;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.metadata.Holders;
import io.annulus.spi.metadata.Leavers;
import io.annulus.spi.metadata.RingHistory;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.RingKeyspaces;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The ring with which disposable nodes start without data. Pure. */
public record EmptyStart(List<RingMember> members, int graceSeconds, long millis) {

    /** Says when the cluster last started empty, if disposable nodes founded it. */
    public static Optional<String> notice(AgreedValues agreed) {
        return new RingHistory(agreed)
                .emptyStart()
                .map(time -> "The cluster started empty at " + time + ", because no earlier member was running.");
    }

    public AgreedValues addTo(AgreedValues agreed) {
        AgreedValues values = new RingHistory(agreed).withEmptyStart(millis);
        for (RingMember member : members) {
            values = new Disposables(values).with(new Disposables.Entry(member.node(), member.storeId(), graceSeconds));
        }
        return values;
    }

    /**
     * The successor of a ring that has lost all owners: a recovery and a truncation of every keyspace, which the nodes that hold that ring can follow.
     *
     * @param survivors the running nodes, whose leases last until they learn of it
     */
    public RingValue after(EvenRing lost, Set<NodeId> survivors) {
        RingValue old = lost.value();
        long epoch = old.epoch() + RingSteps.RECOVERY_EPOCHS + 1;
        AgreedValues values = LostDirectories.with(
                        LostDirectories.withoutAny(old.at(epoch, old.level())),
                        DisposalSteps.owners(old)
                                .filter(owner -> !lost.isDead(owner) || !survivors.contains(owner.node()))
                                .toList())
                .agreed();
        for (KeyspaceSettings keyspace : RingKeyspaces.of(lost)) {
            values = new Generation(epoch, millis, Generation.Cause.TRUNCATED).addTo(values, keyspace.name());
        }
        // Retention then spares the backups of the lost data.
        values = BackupSeries.KEY.without(values);
        for (NodeId leaver : new Leavers(values).jobs().keySet()) {
            values = new Leavers(values).without(leaver);
        }
        Layout fresh = RingBuilder.build(members);
        // Arcs are never merged.
        int bits = Math.max(fresh.arcBits(), lost.finestArcBits());
        Layout layout = new Layout(
                bits,
                fresh.members(),
                Rebalance.fresh(bits, fresh.members()),
                old.layout().quorums());
        Holders holders = new Holders(values);
        List<NodeId> gone = holders.nodes().orElse(List.of()).stream()
                .filter(node -> !survivors.contains(node))
                .toList();
        return new RingValue(
                epoch,
                old.origin(),
                old.level(),
                epoch,
                epoch,
                layout,
                Optional.empty(),
                List.of(),
                List.of(),
                addTo(holders.without(gone).agreed()));
    }
}
