package io.annulus.ring.state;

import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.RingChange;
import io.annulus.ring.placement.Layout;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Amendment;
import io.annulus.spi.ring.FeatureLevel;
import java.util.List;

/** What the steps from one ring to the next mean for the {@link Definitions} of keyspaces. Pure. */
public final class DefinitionSteps {

    private DefinitionSteps() {}

    /** The agreed values of a ring whose feature level is being raised. */
    static AgreedValues raised(RingValue ring) {
        if (FeatureLevel.mayServe(ring.level())) {
            return ring.agreed();
        }
        AgreedValues values = Definitions.RAISED_FROM.with(ring.agreed(), ring.level());
        return ring.level() < FeatureLevel.THIRD ? Definitions.ADOPTING.with(values, ring.level()) : values;
    }

    /** The next ring. A dropped keyspace leaves neither its definition nor its altered N to the next keyspace of that name. */
    public static RingValue amended(RingValue ring, Amendment amendment) {
        AgreedValues values = amendment.values();
        Layout layout = ring.layout();
        if (Definitions.ADOPTING.isIn(ring.agreed())) {
            // The raise did not know the modes yet, and no job has switched since.
            values = MajorityLoss.atLevel(values, ring.level());
        }
        for (String keyspace : Generation.keyspacesOf(amendment.values())) {
            if (Generation.of(values, keyspace).isDropped()) {
                values = Definitions.MAP_TYPES.without(Definitions.KEYSPACES.without(values, keyspace), keyspace);
            }
        }
        layout = ring.move().isPresent() ? layout : withoutDropped(layout, ring.agreed(), values);
        List<RingChange> changes = amendment.alterations().stream()
                .<RingChange>map(RingChange.Alter::new)
                .toList();
        // A sole member has one replica of every key whatever N is, so there is nothing to stream.
        boolean needsJob = !changes.isEmpty() && (layout.members().size() > 1 || ring.hasJob());
        if (!needsJob && !changes.isEmpty()) {
            layout = Target.after(layout, changes).layout();
        }
        RingValue same = ring.with(layout).with(values);
        return needsJob ? RingSteps.committed(same, changes) : RingSteps.agreed(same, values);
    }

    private static Layout withoutDropped(Layout layout, AgreedValues before, AgreedValues after) {
        List<KeyspaceQuorum> kept = layout.quorums().stream()
                .filter(quorum -> !Generation.of(before, quorum.keyspace()).isDropped()
                        && !Generation.of(after, quorum.keyspace()).isDropped())
                .toList();
        return new Layout(layout.arcBits(), layout.members(), layout.owners(), kept);
    }

    /** Whether a ring is the first of its cluster, apart from the definitions that the nodes' files have added. */
    public static boolean isAsFounded(RingValue ring) {
        return ring.epoch() == 1
                || ring.move().isEmpty()
                        && ring.ended().isEmpty()
                        && !ring.agreed().all().isEmpty()
                        && ring.agreed().all().keySet().stream().allMatch(Definitions::includes);
    }
}
