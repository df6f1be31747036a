package io.annulus.replication.handoff;

import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingService;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.SystemStore;
import io.annulus.replication.context.NodeContext;
import io.annulus.spi.region.HandedOver;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Definitions;
import io.annulus.spi.ring.Leavers;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the job that decommissioned this node, once the owners have all its records and hints. Owned by the event loop. */
public final class LeaveReport {

    private static final Logger LOG = LoggerFactory.getLogger(LeaveReport.class);

    private final NodeContext node;
    private final RingService rings;
    private final SystemStore system;
    private final BooleanSupplier mayHoldHints;
    private boolean isVoting;

    /** @param mayHoldHints includes held hints */
    public LeaveReport(NodeContext node, RingService rings, SystemStore system, BooleanSupplier mayHoldHints) {
        this.node = node;
        this.rings = rings;
        this.system = system;
        this.mayHoldHints = mayHoldHints;
    }

    /** Call it periodically. A call repeats a vote that has failed. */
    public void tick() {
        if (isVoting || node.ring().current().filter(this::isDue).isEmpty()) {
            return;
        }
        isVoting = true;
        rings.agree(
                this::reported,
                Completion.of(
                        ring -> {
                            isVoting = false;
                            LOG.info("This node has handed over all its data and can be stopped.");
                        },
                        failure -> {
                            isVoting = false;
                            LOG.debug("The end of the handover was not recorded: {}", failure.getMessage());
                        }));
    }

    private AgreedValues reported(Ring ring) {
        if (!isDue(ring)) {
            throw new IllegalStateException("The handover must be checked again under " + ring + ".");
        }
        return new Leavers(ring.agreed()).without(node.self());
    }

    private boolean isDue(Ring ring) {
        return rings.state().standing() == Standing.CLIENT
                && new Leavers(ring.agreed()).include(node.self())
                && !mayHoldHints.getAsBoolean()
                && (HandedOver.epoch(system).equals(OptionalLong.of(ring.settledEpoch())) || hasNoKeyspace(ring));
    }

    private static boolean hasNoKeyspace(Ring ring) {
        return Definitions.areAgreed(ring)
                && ring.agreed().under(Definitions.KEYSPACE).isEmpty();
    }
}
