package io.annulus.replication.handoff;

import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingService;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.StorageEngine;
import io.annulus.replication.context.NodeContext;
import io.annulus.spi.region.HandedOver;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Definitions;
import io.annulus.spi.ring.Leavers;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the job that decommissioned this node, once the owners have all its records and hints. No job waits for a node that was removed, or that an
 * earlier release decommissioned, so such a node objects to its stop instead. Owned by the event loop.
 */
public final class LeaveReport {

    private static final Logger LOG = LoggerFactory.getLogger(LeaveReport.class);

    private final NodeContext node;
    private final RingService rings;
    private final StorageEngine storage;
    private final BooleanSupplier mayHoldHints;
    private boolean isVoting;

    /** Written on the event loop, read by health checks. */
    private volatile boolean objectsToStop;

    /** @param mayHoldHints includes held hints */
    public LeaveReport(NodeContext node, RingService rings, StorageEngine storage, BooleanSupplier mayHoldHints) {
        this.node = node;
        this.rings = rings;
        this.storage = storage;
        this.mayHoldHints = mayHoldHints;
    }

    /** Any thread. */
    public List<String> stopObjections() {
        return objectsToStop
                ? List.of(
                        "the node has left the ring, but may hold the only copy of a write; kv:repair --status and kv:hints show what is left")
                : List.of();
    }

    /** Call it with every ring. */
    public void refreshObjections() {
        objectsToStop =
                node.ring().current().filter(this::isHandingOverWithoutJob).isPresent();
    }

    /** Call it periodically. A call repeats a vote that has failed. */
    public void tick() {
        refreshObjections();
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
                && hasHandedOver(ring);
    }

    private boolean isHandingOverWithoutJob(Ring ring) {
        return HandedOver.isFormerMember(ring, node.self(), storage.lineage())
                && !new Leavers(ring.agreed()).include(node.self())
                && !hasHandedOver(ring);
    }

    private boolean hasHandedOver(Ring ring) {
        return !mayHoldHints.getAsBoolean()
                && (HandedOver.epoch(storage.system()).equals(OptionalLong.of(ring.settledEpoch()))
                        || hasNoKeyspace(ring));
    }

    private static boolean hasNoKeyspace(Ring ring) {
        return Definitions.areAgreed(ring)
                && ring.agreed().under(Definitions.KEYSPACE).isEmpty();
    }
}
